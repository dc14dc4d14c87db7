/** A variable that a script or Terragrunt sets is unknown, and no other variable is. */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { loadHclParser } from '../../../server/src/hcl-parser/load.ts'
import { readTerraform } from '../../../server/src/installers/terraform/read-terraform.ts'
import { toFiles, toInstallerFiles } from '../../support/helmfile.ts'

const hclParser = await loadHclParser()

const MAIN = `variable "team" { default = "shop" }
resource "helm_release" "web" {
  name      = "web"
  chart     = "web"
  namespace = var.team
}
`
const UNIT = 'live/prod/terragrunt.hcl'
const unit = (source: string, rest: string) => `terraform {\n  source = "${source}"\n}\n${rest}\n`
const INCLUDE = 'include "root" {\n  path = find_in_parent_folders("root.hcl")\n}'
const FROM_ENV =
  'locals {\n  env = read_terragrunt_config(find_in_parent_folders("env.hcl"))\n}\ninputs = merge(local.env.locals, {})'

/** Returns undefined if the variable is known. */
function readFingerprint(texts: Record<string, string>, value = 'a'): string | undefined {
  const filled = Object.entries(texts).map(([path, text]) => [path, text.replace('VALUE', value)])
  const files = toInstallerFiles(toFiles({ 'infra/main.tf': MAIN, ...Object.fromEntries(filled) }))
  const [plan] = readTerraform({ ...files, hclParser })
  assert.equal(plan?.releases.length, 1)
  return plan.releases[0]?.placeholderSources?.map(({ text }) => text).join() || undefined
}

test.each<Record<string, string>>([
  { 'a.sh': 'cd infra\nterraform apply -var team=VALUE' },
  { 'a.sh': 'T=VALUE\ntofu -chdir="$1" apply \\\n  -var="team=$T"' },
  { 'a.sh': 'terraform apply -var "$name=VALUE"' },
  { 'a.sh': 'terraform apply -var team=VALUE', 'infra/terraform.tfvars': 'team = "b"' },
  { 'bin/apply': '#!/bin/sh\nterraform apply -var team=VALUE' },
  { 'bin/apply': '#!/usr/bin/env python3\nteam = "VALUE"\nrun(["terraform", "apply", "-var", f"team={team}"])' },
  { Makefile: 'export TF_VAR_team = VALUE' },
  { Makefile: 'export TF_VAR_team ?= VALUE' },
  { Jenkinsfile: "withEnv(['TF_VAR_team=VALUE']) { sh 'make' }" },
  { 'a.py': 'team = "VALUE"\nrun(["terraform", "apply", "-var", f"team={team}"])' },
  { '.github/workflows/a.yml': 'env:\n  TF_VAR_team: VALUE' },
  { 'a.yml': 'env:\n  - name: TF_VAR_team\n    value: VALUE' },
  { [UNIT]: unit('../..//infra', 'inputs = { team = "VALUE" }') },
  { [UNIT]: unit('git::https://example.com/a.git//infra?ref=v1', 'inputs = { team = "VALUE" }') },
  { [UNIT]: unit(`$\{get_repo_root()}/infra`, INCLUDE), 'live/root.hcl': 'inputs = { team = "VALUE" }' },
  { [UNIT]: unit('../../infra', FROM_ENV), 'live/env.hcl': 'locals {\n  team = "VALUE"\n}' },
  { 'infra/terragrunt.hcl': 'terraform {\n  extra_arguments "a" { arguments = ["-var=team=VALUE"] }\n}' },
  { 'infra/terragrunt.hcl': 'inputs = { team = "VALUE" }' },
])('a diff sees the unknown value of %j', texts =>
  assert.notEqual(readFingerprint(texts, 'a'), readFingerprint(texts, 'b')),
)

test.each<Record<string, string>>([
  { 'a.sh': 'terraform apply -var other=a -var-file=$FILE' },
  { 'a.sh': '# terraform apply -var team=a' },
  { 'other/terragrunt.hcl': 'terraform {\n  extra_arguments "a" { arguments = ["-var=team=a"] }\n}' },
  { 'a.sh': 'packer build -var team=a' },
  { 'a.sh': 'terraform -chdir=network apply -var team=a' },
  { 'a.sh': 'export TF_VAR_team=a', 'infra/terraform.tfvars': 'team = "b"' },
  { [UNIT]: unit('../../network', 'inputs = { team = "a" }') },
  { [UNIT]: unit('../../infra', 'inputs = { other = { team = "a" } }') },
  { [UNIT]: unit('../../infra', FROM_ENV), 'live/env.hcl': 'locals {\n  other = "a"\n}' },
])('the variable stays known with %j', texts => assert.equal(readFingerprint(texts), undefined))

test('another input of Terragrunt is no change', () => {
  const texts = { [UNIT]: unit('../../infra', 'inputs = { other = "VALUE", team = { a = 1 } }') }
  assert.equal(readFingerprint(texts, 'a'), readFingerprint(texts, 'longer'))
})
