name: Whichrule
description: Check Kubernetes audit policies, NetworkPolicies, RBAC roles and CSIDrivers.
branding:
  icon: check-square
  color: blue
inputs:
  args:
    description: The paths and options for "whichrule check", separated by spaces or line breaks.
    default: .
  sarif:
    description: A file to which the problems are also written, for code scanning.
    default: ""
  package:
    description: The npm package to run.
    default: whichrule@1.0.0
runs:
  using: composite
  steps:
    # It is installed outside of the repository, whose .npmrc could name another registry.
    - shell: bash
      env:
        PACKAGE: ${{ inputs.package }}
      run: |
        cd "$RUNNER_TEMP"
        npm install --prefix whichrule --ignore-scripts --no-audit --no-fund "$PACKAGE"
    - shell: bash
      env:
        ARGS: ${{ inputs.args }}
        SARIF: ${{ inputs.sarif }}
      run: |
        set -o noglob
        check() { "$RUNNER_TEMP/whichrule/node_modules/.bin/whichrule" check $ARGS "$@"; }
        if [ -n "$SARIF" ]; then check --format sarif > "$SARIF" || true; fi
        check --format github
