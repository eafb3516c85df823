# The manual as a static site with search. `mkdocs build -f deploy/mkdocs.yml` writes it to deploy/target/site.
# The search needs a web server: `mkdocs serve -f deploy/mkdocs.yml` starts one.
site_name: Muster
site_description: The manual of Muster, a container orchestrator
docs_dir: docs
site_dir: target/site
strict: true
use_directory_urls: false
hooks: [lib/site/hooks.py]

theme:
  # The other built-in theme, readthedocs, lacks some of its scripts in Debian 12.
  name: mkdocs
  custom_dir: lib/site
  nav_style: dark
  navigation_depth: 3
  # The highlighter comes from a CDN, and the pages must not contact other hosts.
  highlightjs: false

markdown_extensions:
  - toc: {permalink: true}

nav:
  - Start:
      - Overview: index.md
      - Tutorial: tutorial.md
      - from-swarm.md
      - differences.md
      - glossary.md
  - Hosts:
      - install.md
      - hosts.md
      - access.md
      - node-address.md
      - operating.md
      - certificates.md
      - production.md
      - security.md
  - Services:
      - services.md
      - recipes.md
      - placement.md
      - resources.md
      - gpus.md
      - health.md
      - autoscaling.md
      - jobs.md
      - containers.md
  - Deploys:
      - updates.md
      - hooks.md
      - canaries.md
      - automatic-deploys.md
      - pipelines.md
  - Images:
      - registries.md
      - building.md
      - shared-images.md
      - signatures.md
      - images.md
  - Networking:
      - routes.md
      - floating-addresses.md
      - networks.md
      - host-networks.md
      - vpn.md
      - traefik.md
  - Data:
      - secrets.md
      - encrypted-files.md
      - volumes.md
      - backups.md
      - moving-volumes.md
      - failover.md
      - volume-plugins.md
      - cluster-volumes.md
  - Monitoring:
      - status.md
      - dashboard.md
      - logs.md
      - notifications.md
      - monitoring.md
  - Reference:
      - stack-files.md
      - labels.md
      - commands.md
      - api.md
      - daemon.md
      - speed.md
      - tested.md
      - upgrade-notes.md
      - architecture.md
