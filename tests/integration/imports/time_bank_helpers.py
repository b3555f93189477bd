"""Upload and approve a time bank's files, and read the wallets."""

import json

from deploy.verify import carried, currency
from deploy.verify.readers import Databases

SUMMARY = "姓名,手机号,累计存入,已兑换,余额\n"


def wallet_of(person):
    return f"volunteer:{person['_id']}"


def wallets(services):
    store = services.hours.context.store
    found = [store.wallets.find(wallet_of(person)) for person in services.people[:2]]
    return [(wallet["minutes"] / 60, wallet["spent"] / 60) for wallet in found]


def faults(services):
    databases = Databases(
        services.imports.store.database, None, services.hours.database, None, None
    )
    checks = (
        carried.check_balances_posted,
        carried.check_balances_approved,
        currency.check_zero_sums,
        currency.check_balances,
    )
    return services.faults() | {item.invariant for check in checks for item in check(databases)}


def approve(services, job, **terms):
    path = f"{services.imports.path}/{job['id']}/approve"
    response = services.imports.client.post(path, json=terms, headers=services.coordinator())
    assert response.status_code == 202, response.text
    services.imports.work()
    services.deliver()


def answered(services, table, answers):
    return services.imports.run_import(table, json.dumps({"answers": answers}), source="志愿汇")
