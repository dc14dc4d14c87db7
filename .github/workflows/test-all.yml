name: Test everything
on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:
  workflow_call:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    # As root on Debian, the tests install their browser and editors.
    container: node:20-bookworm
    steps:
      - uses: actions/checkout@v5
      - run: npm run test:all
  cluster:
    strategy:
      fail-fast: false
      matrix:
        kubernetes: ["1.24", "1.30", "1.34"]
    uses: ./.github/workflows/test-cluster.yml
    with:
      kubernetes: ${{ matrix.kubernetes }}
