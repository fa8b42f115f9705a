name: CI
on:
  push:
  pull_request:
  schedule:
    - cron: "17 2 * * *" # the full suite, and the long forms of the random tests
  workflow_dispatch:

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 120 # beyond the limits that .ci/run sets for the tests
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the releases are built from git's history
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: mamba-org/setup-micromamba@v2 # for helm, ruff, seaweedfs and a newer Redis
      # As root, because tests install the Debian package and run the image.
      - run: sudo -E env "PATH=$PATH" .ci/run
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs
          path: .torc/*.log
          include-hidden-files: true

  platforms:
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        include:
          - os: macos-15
          - os: ubuntu-24.04-arm
          - os: ubuntu-24.04
            portable: "true" # without the calls that only Linux has
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: ./torc test
        env:
          TORC_PORTABLE: ${{ matrix.portable }}

  all:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: mamba-org/setup-micromamba@v2
      - run: ./mvnw -B -ntp verify
      - run: scripts/install-programs --nightly
      - run: sudo -E env "PATH=$PATH" ./torc test --all
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: nightly-logs
          path: .torc/*.log
          include-hidden-files: true

  night:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    strategy:
      fail-fast: false
      matrix:
        include:
          - module: cluster/topology
            test: SimulationTest
            options: -Dtorc.seeds=100000 -Dtorc.first-seed=${{ github.run_number }}00000
          - module: storage/files
            test: SnapshotConcurrencyTest
            options: -Dtorc.rounds=50
          - module: node/commands
            test: GeneratedCommandsTest,ExhaustedMemoryTest
            options: -Dtorc.samples=1000 -Dtorc.rounds=120
          - module: services/proxy
            test: dev.torc.proxy.SimulationTest
            options: -Dtorc.proxy.seeds=5000
          - module: services/follow
            test: "*Test"
            postgresql: 14
          - module: services/follow
            test: "*Test"
            postgresql: 18
          - module: services/relay
            test: RegionSimulationTest
            options: -Dtorc.seeds=2000 -Dtorc.seed=${{ github.run_number }}0000
          - module: tests/acceptance
            test: RegionFaultsTest,FollowerFaultsTest
            options: -Dtorc.rounds=10 -Dtorc.seed=${{ github.run_number }}
          - module: cluster/replication
            test: RandomReplicationTest
            options: -Dtorc.replication.runs=100
          - module: cluster/replication
            test: KilledNodesTest
            options: -Dtorc.kills=100 -Dtorc.seed=${{ github.run_number }}
          - module: tests/acceptance
            test: KillTest,EvictionKillTest
            options: -Dtorc.kills=200 -Dtorc.seed=${{ github.run_number }}
          - module: tests/acceptance
            test: MovingSlotsTest,RandomFaultsTest,PlannedFailoverTest
            options: -Dtorc.moves=50 -Dtorc.faults=100 -Dtorc.planned=60 -Dtorc.seed=${{ github.run_number }}
          - module: tests/acceptance
            test: PartitionsTest
            options: -Dtorc.partitions=30 -Dtorc.seed=${{ github.run_number }}
            as: sudo -E env "PATH=$PATH" # network namespaces need root
          - module: tests/acceptance
            test: RandomSequencesTest,BlockingSequencesTest
            options: -Dtorc.differential.sequences=50000 -Dtorc.seed=${{ github.run_number }}
          - module: tests/acceptance
            test: StreamSequencesTest
            options: -Dtorc.differential.sequences=2000 -Dtorc.seed=${{ github.run_number }}0000
          - module: tests/interleavings
            test: InterleavingsTest
            options: -Dtorc.jcstress.mode=default
          - module: client/core
            test: StalenessTest
            options: -Dtorc.staleness.seconds=600 -Dtorc.seed=${{ github.run_number }}
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: mamba-org/setup-micromamba@v2
      - run: scripts/install-programs # ./torc test finds them by itself
      - if: matrix.postgresql
        run: |
          micromamba create -y -q -p "$RUNNER_TEMP/postgresql" -c conda-forge postgresql=${{ matrix.postgresql }}
          echo "$RUNNER_TEMP/postgresql/bin" >> "$GITHUB_PATH"
      - run: >
          ${{ matrix.as }} ./torc test ${{ matrix.module }} '${{ matrix.test }}' ${{ matrix.options }}
