# Builds the website as a download, and deploys it if GitHub Pages is set to deploy from Actions. The site contains the
# reference solutions: see Notes/guides/website.md.
name: Pages
on:
  push:
    branches: [main]
  # Renew the download monthly, because artifacts expire.
  schedule:
    - cron: "43 4 2 * *"
  workflow_dispatch:

permissions: {}

# Let a deployment finish. Of the runs that wait for it, only the latest is kept.
concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  build:
    runs-on: ubuntu-latest
    container: swift:6.3.1-bookworm
    timeout-minutes: 45
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: swift run lab book _site
      # The artifact for Pages is no substitute: it holds a tar file, and expires after a day.
      - uses: actions/upload-artifact@v6
        with:
          name: website
          path: _site
          if-no-files-found: error
      - uses: actions/upload-pages-artifact@v5
        with:
          path: _site

  # This is a separate job, so that an API error does not prevent the download.
  settings:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    permissions:
      pages: read
    outputs:
      deploy: ${{ steps.pages.outputs.deploy }}
    steps:
      - id: pages
        name: Check whether Pages deploys from Actions
        env:
          GITHUB_TOKEN: ${{ github.token }}
        shell: python
        run: |
          import json
          from os import environ
          from urllib.error import HTTPError
          from urllib.request import Request, urlopen

          request = Request(
              f"{environ['GITHUB_API_URL']}/repos/{environ['GITHUB_REPOSITORY']}/pages",
              headers={"Accept": "application/vnd.github+json", "Authorization": f"Bearer {environ['GITHUB_TOKEN']}"},
          )
          try:
              with urlopen(request, timeout=60) as response:
                  # A site that is deployed from a branch has the type "legacy", and must not be replaced.
                  deploy = json.load(response).get("build_type") == "workflow"
          except HTTPError as error:
              # Only 404 means that Pages is off. Ignoring other errors would silently leave a published site stale.
              if error.code != 404:
                  raise
              deploy = False

          if not deploy:
              print("::notice::Skipping the deployment, because Settings > Pages > Source is not GitHub Actions.")
          with open(environ["GITHUB_OUTPUT"], "a") as output:
              print(f"deploy={json.dumps(deploy)}", file=output)

  deploy:
    needs: [build, settings]
    if: needs.settings.outputs.deploy == 'true'
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
