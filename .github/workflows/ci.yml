# This workflow has never run on a hosted runner. It has only been checked with actionlint.
# The tests have only run on Linux, so expect to fix some of them when the macOS and Windows jobs first run.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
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
        run: ./test --fail-at-end
      - name: Build without a POSIX shell
        if: ${{ !cancelled() && runner.os == 'Windows' }}
        shell: cmd
        run: mvnw.cmd -B -ntp -DskipTests verify
      - name: Upload the test reports
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports-${{ matrix.os }}
          path: '**/surefire-reports/'

  all-tests:
    name: All tests and the Debian package
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: ./test --all
      - run: ./package deb
      - run: sudo --preserve-env=JAVA_HOME installer/smoke-test
      - name: Upload the test reports and screenshots
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports-all-tests
          path: |
            **/surefire-reports/
            app/console/target/screenshots/
