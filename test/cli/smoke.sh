#!/usr/bin/env bash
# Tries the installed command on what differs between systems: paths, line endings, replacing a file, and Git.
set -euxo pipefail
examples="$(cd "$(dirname "$0")/../../examples" && pwd)"
project=$(mktemp -d)
trap 'cd / && rm -rf "$project"' EXIT
cd "$project"

expect_output() {
  local expected=$1 output
  shift
  output=$(whichrule "$@")
  echo "$output"
  [[ $output == *"$expected"* ]]
}

mkdir 'audit policies'
policy='audit policies/policy.yaml'
printf 'apiVersion: audit.k8s.io/v1\r\nkind: Policy\r\nrules:\r\n  - level: metadata\r\n' >"$policy"
whichrule check --fix .
expect_output 'Logged at level Metadata' explain 'get pods -n shop --as alice' "$policy"

cp -R "$examples/charts/shop" chart
expect_output 'kind: NetworkPolicy' served --helm chart

git init --quiet
git add .
git -c user.name=test -c user.email=test@example.com commit --quiet --message 'Add the files'
printf 'apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n  - level: Request\n' >"$policy"
expect_output "$policy:4" diff --fail-on opened
