name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

defaults:
  run:
    shell: bash

jobs:
  short:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - if: runner.os == 'Windows'
        run: git config --global core.longpaths true
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - run: ./mvnw -B test

  full:
    runs-on: ubuntu-latest
    # .ci/run installs Debian's packages. The fault tests create network namespaces and mounts, and kill processes.
    container:
      image: debian:bookworm
      options: --privileged --init --shm-size=2g
    timeout-minutes: 300
    env:
      LANG: C.UTF-8
      PRE_RELEASE: ${{ github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' }}
    steps:
      - run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates curl git gnupg procps unzip
      # In a container, the runner sets $HOME to /github/home. The cache, the Maven Wrapper and .ci/run use $HOME/.m2,
      # but Maven takes its home from /etc/passwd. The link makes both the same directory.
      - name: Share one Maven directory
        run: |
          mkdir -p "$HOME/.m2/repository"
          ln -sT "$HOME/.m2" /root/.m2
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          # The last one is the default.
          java-version: |
            17
            21
            25
          cache: maven
      # .ci/run installs MySQL with it.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - if: github.event_name == 'pull_request'
        run: JDK17_HOME=$JAVA_HOME_17_X64 .ci/run
        timeout-minutes: 60
      - if: github.event_name != 'pull_request'
        run: JDK17_HOME=$JAVA_HOME_17_X64 .ci/run --all
        timeout-minutes: 120
      - if: env.PRE_RELEASE == 'true'
        uses: gradle/actions/setup-gradle@v5
        with:
          gradle-version: 9.3.0
      - name: Pre-release suite
        if: env.PRE_RELEASE == 'true'
        run: |
          .ci/check-bundle
          apt-get install -y --no-install-recommends jq openssl python3
          micromamba create -q -y -p "$HOME/.cache/barrel-p2p/kubernetes" -c conda-forge kubernetes-server kubernetes-client etcd coredns docker-compose=1.29.2
          export PATH=$HOME/.cache/barrel-p2p/kubernetes/bin:$PATH
          ARM_JAVA=$(.ci/install-arm-jre)
          export ARM_JAVA JDK21_HOME=$JAVA_HOME_21_X64
          .ci/pre-release
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: logs
          path: |
            target/ci/*.log
            */target/*-reports
            */target/test-logs
            barrel-p2p-test/target/faults
            sample-app/target/it-logs
            target/it/projects/**/build.log
