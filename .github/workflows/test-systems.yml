name: Test on each system
on:
  workflow_call:
permissions:
  contents: read
jobs:
  # The test suites need Linux. This job builds the packages and uses the installed command.
  packages:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { system: windows-latest, node: 22 }
          - { system: macos-latest, node: 24 }
    runs-on: ${{ matrix.system }}
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
      - uses: actions/setup-node@249970729cb0ef3589644e2896645e5dc5ba9c38 # v6.5.0
        with:
          node-version: ${{ matrix.node }}
      - run: npm ci
      - run: npm run build
      - run: npm run package
      - run: npm install --global ./whichrule-*.tgz
      - run: bash test/cli/smoke.sh
