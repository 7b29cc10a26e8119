name: check
on: [push, pull_request]
permissions:
  contents: read
jobs:
  workflows:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v7
      - uses: docker://rhysd/actionlint:1.7.12
  check:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    env: { JETLAB_TEST_CASES: full }
    steps:
      - uses: actions/checkout@v7
        with: { fetch-depth: 0 }
      - uses: actions/setup-node@v7
        with: { node-version-file: .node-version, cache: npm }
      - run: npm ci
      - run: npm run check
      - name: Install the Python client for the generated programs
        if: runner.os == 'Linux'
        run: pip install nats-py==2.17.0
      - name: Test under the real Electron with a display
        if: runner.os == 'Linux'
        run: |
          sudo apt-get update && sudo apt-get install -y xvfb openbox xdotool xfce4-panel dunst
          sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
          npx install-electron && npm test && npm test -- desktop
      - name: Test under the real Electron
        if: runner.os != 'Linux'
        run: npx install-electron && npm test
      - name: Install the archive and the git URL as a user does
        if: runner.os != 'Windows'
        run: npm test -- package
      - name: Run the slow files whose turn it is
        if: runner.os == 'Linux'
        run: xvfb-run --auto-servernum npm test -- --slow
