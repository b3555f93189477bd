"""Settings of the hours service, read from environment variables."""

import re
from dataclasses import dataclass, field
from typing import Any

from environs import Env, ValidationError, validate

from services.hours.core.rules.domain.refusals import RulesEmpty
from services.hours.core.rules.domain.validation import INTEGER_RANGES, validate_rules
from services.hours.core.rules.domain.values import Rules
from services.hours.oversight.anomalies.domain.detectors import (
    Thresholds,
    is_valid_threshold,
)
from shared.refusal import Invalid
from shared.settings import Keys, environment, read_keys


@dataclass(frozen=True, slots=True)
class HoursSettings:
    """Settings of the hours service.

    ``rules`` are the defaults where no organisation has set its own. ``master_keys`` encrypt the
    organisations' private signing keys and are rotated by ``kindhours keys``. ``partition`` names
    the ledger hash chains this process writes to; if empty, the process picks its own. ``limits``
    are the anomaly detectors' thresholds.
    """

    rules: Rules = field(default_factory=Rules)
    master_keys: Keys = field(default_factory=dict, repr=False)
    partition: str = ""
    limits: Thresholds = field(default_factory=Thresholds)

    @property
    def stars(self) -> tuple[int, ...]:
        """Return the minutes required for each star, in ascending order."""
        return self.rules.stars


def read() -> HoursSettings:
    """Read the settings. Raises EnvValidationError listing every invalid variable."""
    env = environment()
    values = _read_rule_values(env)
    master = read_keys(env, "HOURS_KEYS_MASTER")
    partition = env.str("HOURS_SHELF", "", validate=_validate_partition)
    limits: Any = env.json("HOURS_FINDINGS", {}, validate=_validate_limits) or {}
    env.seal()
    return HoursSettings(Rules(**values), master, partition, Thresholds(**limits))


def _read_rule_values(env: Env) -> dict[str, Any]:
    """Read the default rule values. Errors are reported later by ``env.seal``."""
    defaults = Rules()

    def within(key: str) -> validate.Range:
        return validate.Range(*INTEGER_RANGES[key])

    stars = env.list(
        "HOURS_STARS_AT_HOURS",
        [100, 300, 600, 1000, 1500],
        subcast=int,
        validate=_validate_star_hours,
    )
    overrides: Any = env.json("HOURS_RULES", {}, validate=_validate_rules) or {}
    return {
        "grace_before": env.int(
            "HOURS_GRACE_BEFORE_MINUTES", defaults.grace_before, validate=within("grace_before")
        ),
        "grace_after": env.int(
            "HOURS_GRACE_AFTER_MINUTES", defaults.grace_after, validate=within("grace_after")
        ),
        "step": env.int("HOURS_STEP_MINUTES", defaults.step, validate=within("step")),
        "minimum_share": env.int(
            "HOURS_MINIMUM_SHARE_PERCENT", defaults.minimum_share, validate=within("minimum_share")
        ),
        "stars": tuple(sorted(hours * 60 for hours in stars or ())),
        # Any other rule, by its key, e.g. {"day_limit": 600}.
        **overrides,
    }


def _validate_star_hours(stars: list[int]) -> None:
    if any(hours <= 0 for hours in stars) or len(set(stars)) != len(stars):
        raise ValidationError("Use distinct whole hours above 0, such as 100,300,600.")


def _validate_partition(partition: str) -> None:
    if not re.fullmatch(r"[a-z0-9-]{0,20}", partition):
        raise ValidationError("Use at most 20 lower-case letters, digits and hyphens.")


def _validate_rules(values: Any) -> None:
    """Validate as for an organisation's rules, but reject null: there is nothing to inherit."""
    if not isinstance(values, dict) or None in values.values():
        raise ValidationError('Use a JSON object of rules, such as {"day_limit": 600}.')
    try:
        validate_rules(values)
    except RulesEmpty:
        return
    except Invalid as error:
        raise ValidationError(f"{error.field}: {error}") from None


def _validate_limits(values: Any) -> None:
    if not isinstance(values, dict) or not all(
        is_valid_threshold(*item) for item in values.items()
    ):
        raise ValidationError('Use a JSON object of whole numbers, such as {"back_entries": 40}.')
