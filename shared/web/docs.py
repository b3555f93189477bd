"""The Swagger UI page of an OpenAPI document, under a content security policy."""

import base64
import hashlib
import json
from html import escape
from importlib.resources import files

from flask import Blueprint, Response, send_from_directory

_ASSETS = str(files("flask_swagger_ui") / "dist")
_POLICY = (
    "default-src 'none'; script-src 'self' {script}; img-src 'self' data: blob:; "
    "style-src 'self' {style}; "
    "connect-src 'self'; form-action 'none'; base-uri 'none'; frame-ancestors 'none'"
)
_CONFIG = {
    "dom_id": "#swagger-ui",
    "deepLinking": True,
    "filter": True,
    "docExpansion": "none",
    "defaultModelsExpandDepth": -1,
    "displayOperationId": True,
    "validatorUrl": None,  # by default the browser sends our URL to validator.swagger.io
}
# The resolver for OpenAPI 3.1 parses the whole document for each operation that it shows, which
# blocks the tab for seconds. That for 3.0 follows only the operation's references.
_SCRIPT = """
const quickResolver = ({fn: {resolveSubtree}}) => ({fn: {
  resolveSubtree: (spec, ...rest) => resolveSubtree({...spec, openapi: "3.0.3"}, ...rest),
}});

// Swagger UI's own filter searches only the tags' names, and minds their case.
const opsFilter = (tags, phrase) => {
  const words = phrase.toLowerCase().split(" ");
  const matches = (name, tag, row) => {
    const text = [
      name, tag.getIn(["tagDetails", "description"]), row.get("method"), row.get("path"),
      row.getIn(["operation", "summary"]), row.getIn(["operation", "operationId"]),
    ].join(" ").toLowerCase();
    return words.every(word => text.includes(word));
  };
  return tags
    .map((tag, name) => tag.update("operations", all => all.filter(row => matches(name, tag, row))))
    .filter(tag => tag.get("operations").size);
};
const labelFilter = () => setTimeout(() => {
  const input = document.querySelector(".operation-filter-input");
  input.placeholder = input.ariaLabel = "Filter by path or words 筛选";
});
const ui = SwaggerUIBundle({
  ...%s, plugins: [quickResolver, () => ({fn: {opsFilter}})], onComplete: labelFilter,
});

// A link in the introduction would open a new tab, which lacks the token under Authorize.
document.addEventListener("click", event => {
  const link = event.target.closest(".info a[href^='#/']");
  if (!link) return;
  event.preventDefault();
  const [, tag, id] = link.hash.split("/").map(decodeURIComponent);
  ui.layoutActions.updateFilter("");
  ui.layoutActions.show(["operations-tag", tag], true);
  ui.layoutActions.show(["operations", tag, id], true);
  setTimeout(() => document.querySelector(`.opblock[id$="-${id}"]`)?.scrollIntoView());
});
"""
_STYLE = """
.swagger-ui .response-col_links { display: none; }
.swagger-ui .info a { font-size: inherit; overflow-wrap: anywhere; text-decoration: underline; }
.swagger-ui .operation-filter-input { max-width: none !important; }
@media (max-width: 640px) {
  .swagger-ui .wrapper { padding: 0 12px; }
  .swagger-ui .opblock-tag { flex-wrap: wrap; }
  .swagger-ui .opblock-tag small { flex-basis: 100%; order: 1; padding: 0; }
  .swagger-ui .opblock .opblock-summary-operation-id { display: none; }
  .swagger-ui .table-container, .swagger-ui .responses-inner { overflow-x: auto; }
}
"""
_PAGE = """<!DOCTYPE html>
<html lang="en">
<head>
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width, initial-scale=1">
  <title>{title}</title>
  <link rel="stylesheet" href="{url}/index.css">
  <link rel="stylesheet" href="{url}/swagger-ui.css">
  <link rel="icon" href="{url}/favicon-32x32.png">
  <style>{style}</style>
</head>
<body>
  <div id="swagger-ui"></div>
  <script src="{url}/swagger-ui-bundle.js"></script>
  <script>{script}</script>
</body>
</html>
"""


def blueprint(base: str, title: str) -> Blueprint:
    """Build ``<base>/docs``, which shows ``<base>/openapi.json``."""
    url = f"{base}/docs"
    routes = Blueprint("swagger_ui", __name__, url_prefix=url)
    script = _SCRIPT % json.dumps({"url": f"{base}/openapi.json", **_CONFIG})
    page = _PAGE.format(title=escape(title), url=url, style=_STYLE, script=script)
    policy = _POLICY.format(script=_hash_source(script), style=_hash_source(_STYLE))

    @routes.get("/")
    @routes.get("/<path:path>")
    def show(path: str = "index.html") -> Response:
        if path == "index.html":
            return Response(page, mimetype="text/html", headers={"Content-Security-Policy": policy})
        return send_from_directory(_ASSETS, path)

    return routes


def _hash_source(text: str) -> str:
    """Return the policy's source expression that allows an inline script or style."""
    return f"'sha256-{base64.b64encode(hashlib.sha256(text.encode()).digest()).decode()}'"
