# This workflow has never run on a hosted runner. It has only been checked with actionlint.
# The tests have only run on Linux, so expect to fix some of them when the macOS and Windows jobs first run.
name: CI

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:
  # The parts for a release would otherwise fail unnoticed until the next one.
  schedule:
    - cron: '17 2 * * 6'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  verify:
    name: Demo, checks and quick tests on ${{ matrix.os }}
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Install Xvfb and GTK
        if: runner.os == 'Linux'
        run: .mvn/bin/install-test-display
      # These are the README's two commands. On Windows, the shell "bash" is Git Bash.
      - name: Build and run the demo
        shell: bash
        run: ${{ runner.os == 'Linux' && 'xvfb-run -a' || '' }} ./ticketing demo --seconds 5
      - name: Run the checks and quick tests
        if: ${{ !cancelled() }}
        shell: bash
        run: ./test -fae
      - name: Build without a POSIX shell
        if: ${{ !cancelled() && runner.os == 'Windows' }}
        shell: cmd
        run: mvnw.cmd -B -ntp -DskipTests verify
      - name: Upload the test reports
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports-${{ matrix.os }}
          path: target/test/

  # The same two sets as on any other machine. The parts for a release run for a tag, once a week, and when somebody starts the workflow by hand.
  sets:
    name: ./test ${{ matrix.set }}
    strategy:
      fail-fast: false
      matrix:
        set: ${{ fromJSON((github.ref_type == 'tag' || github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') && '["--ci", "--release"]' || '["--ci"]') }}
    runs-on: ubuntu-latest
    timeout-minutes: ${{ matrix.set == '--ci' && 90 || 360 }}
    steps:
      - uses: actions/checkout@v5
        with:
          # The rolling upgrade builds the last release from the history.
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: mamba-org/setup-micromamba@v3
        with:
          environment-name: tests
          create-args: -c conda-forge gcc=16 python=3.15
      - run: rustup default 1.100
      # Root needs the runner's Java, Rust and that environment. Ubuntu's sudo ignores a bare --preserve-env, so each variable is named.
      - run: >-
          sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "CI=$CI"
          "RUSTUP_HOME=${RUSTUP_HOME:-$HOME/.rustup}" "CARGO_HOME=${CARGO_HOME:-$HOME/.cargo}"
          "CONDA_PREFIX=$CONDA_PREFIX" "MAMBA_ROOT_PREFIX=$MAMBA_ROOT_PREFIX"
          .ci/run ${{ matrix.set }}
        shell: bash -el {0}
      - name: Upload the test reports and screenshots
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports${{ matrix.set }}
          path: |
            target/test/
            app/console/target/screenshots/
