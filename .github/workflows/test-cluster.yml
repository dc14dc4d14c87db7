name: Test against a cluster
on:
  workflow_call:
    inputs:
      kubernetes:
        type: string
        default: "1.34"
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    container: node:20-bookworm
    steps:
      - uses: actions/checkout@v5
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: npm run test:cluster
        env:
          WHICHRULE_TEST_KUBERNETES: ${{ inputs.kubernetes }}
