# The manual as a searchable site: `mkdocs build --strict`, or `mkdocs serve`. Needs mkdocs-material.
site_name: Torc
site_dir: target/site
hooks: [scripts/site_hooks.py]
theme:
  name: material
  font: false # no requests to other hosts
  features: [navigation.tabs, navigation.sections, search.highlight]
markdown_extensions:
  - pymdownx.superfences
  - toc:
      permalink: true
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}} # the same anchors as on GitHub
nav:
  - Home: index.md
  - Guides:
      - Get started:
          - Tutorial: tutorial.md
          - Installation: install.md
          - Choosing a deployment: choosing.md
          - Migrating from Redis: migration.md
      - Keep it fresh:
          - The shield: shield.md
          - Tags and leases: caching.md
          - PostgreSQL: database.md
          - MySQL and MariaDB: database-mysql.md
          - Debezium: database-debezium.md
      - Connect:
          - Cluster clients: cluster-clients.md
          - The proxy: proxy.md
          - Pools of servers: pools.md
          - Placement rules: placement.md
          - Transactions across shards: transactions.md
          - memcached: memcached.md
          - Java: java-client.md
          - Spring and JCache: java-frameworks.md
      - Work with data:
          - JSON: json.md
          - Semantic caching: semantic-cache.md
          - Lua scripts: scripts.md
          - Replicated keys: replicated-keys.md
          - SQL: sql.md
  - Operations:
      - Deploy:
          - torc up: operations.md
          - Caches, sessions and queues: sharing.md
          - Growing beyond one shard: growing.md
          - Separate services: separate-services.md
          - Kubernetes: kubernetes.md
          - Local reads: local-reads.md
          - Standalone replicas: replication.md
          - Regions: regions.md
          - Security: security.md
      - Maintain:
          - Managing a cluster: clusters.md
          - The JVM: jvm.md
          - Upgrading: upgrading.md
          - Changelog: CHANGELOG.md # added by the hooks
      - Store:
          - Persistence: persistence.md
          - Backups: backups.md
          - Eviction: eviction.md
          - Compression: compression.md
          - SSD tier: ssd.md
          - Capacity planning: scale.md
      - Observe:
          - Monitoring: monitoring.md
          - Console: console.md
          - Key prefixes: prefixes.md
          - Hit curve: hit-curve.md
          - Troubleshooting: troubleshooting.md
  - Reference:
      - Look up:
          - Commands: commands.md
          - Settings: settings.md
          - Search: search.md
          - Invalidation rules: database-rules.md
          - Addresses: addresses.md
          - Glossary: glossary.md
      - Evaluate:
          - Differences from Redis: differences.md
          - Limits: limits.md
          - Benchmarks: benchmarks.md
          - Reliability: reliability/REPORT.md
      - Internals:
          - Internal bounds: internals/bounds.md
          - The shield: internals/shield.md
          - The proxy: internals/proxy.md
          - Compression: internals/compression.md
      - Formats:
          - format/versions.md
          - format/backup.md
          - format/bloom.md
          - format/collections.md
          - format/entries.md
          - format/hyperloglog.md
          - format/journal.md
          - format/json.md
          - format/marks.md
          - format/rdb.md
          - format/region.md
          - format/relay.md
          - format/replication.md
          - format/sessions.md
          - format/ssd.md
          - format/topology.md
          - format/transactions.md
