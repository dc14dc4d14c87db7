/** The files that one command passes with -var-file are evaluated together, in their order. */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { loadHclParser } from '../../../server/src/hcl-parser/load.ts'
import { readTerraform } from '../../../server/src/installers/terraform/read-terraform.ts'
import { elidePlaceholders } from '../../../server/src/yaml/placeholder.ts'
import { toFiles, toInstallerFiles } from '../../support/helmfile.ts'

const hclParser = await loadHclParser()

const MODULE = {
  'infra/main.tf': `variable "a" { default = "none" }
variable "b" { default = "none" }
resource "helm_release" "web" {
  chart     = "web"
  namespace = "$\{var.a}-$\{var.b}"
}`,
  'infra/common.tfvars': 'a = "common"\nb = "common"',
  'infra/prod.tfvars': 'b = "prod"',
}
const APPLY = 'terraform -chdir=infra apply'
const DEV = { 'infra/dev.tfvars': 'b = "dev"' }

const read = (files: ReturnType<typeof toFiles>) => [...readTerraform({ ...toInstallerFiles(files), hclParser })]

test.each<[Record<string, string>, string[]]>([
  [{ 'a.sh': `${APPLY} -var-file=common.tfvars -var-file prod.tfvars` }, ['@common+prod common-prod']],
  [{ 'a.sh': `${APPLY} -var-file=prod.tfvars -var-file=./common.tfvars` }, ['@prod+common common-common']],
  [
    { Jenkinsfile: `sh '${APPLY} -var-file=common.tfvars -var-file=prod.tfvars'`, ...DEV },
    ['@dev none-dev', '@common+prod common-prod'],
  ],
  [
    { Makefile: `ENV ?= dev\na:\n\t${APPLY} -var-file=common.tfvars -var-file=$(ENV).tfvars`, ...DEV },
    ['@common+dev common-dev', '@common+prod common-prod'],
  ],
  [
    { 'a.sh': `V=-var-file=common.tfvars\nif [ "$1" ]; then V="$V -var-file=prod.tfvars"; fi\n${APPLY} $V` },
    ['@common+prod common-prod', '@common common-common'],
  ],
  [
    { 'a.sh': `if [ "$1" ]; then V=-var-file=common.tfvars; else V=-var-file=prod.tfvars; fi\n${APPLY} $V` },
    ['@common common-common', '@prod none-prod'],
  ],
  [
    {
      'a.sh': `${APPLY} -var-file=$1.tfvars -var-file=$1-team.tfvars`,
      'infra/common-team.tfvars': 'a = "x"',
      'infra/prod-team.tfvars': 'a = "y"',
    },
    ['@common+common-team x-common', '@prod+prod-team y-prod'],
  ],
  [
    {
      'a.sh': `${APPLY} -var-file="$ROOT/infra/common.tfvars" -var-file=../vars/$1.json`,
      'vars/eu.json': '{"b": "eu"}',
    },
    ['@prod none-prod', '@common+eu common-eu'],
  ],
  [
    { 'a.sh': `${APPLY} -var-file=generated.tfvars -var-file=prod.tfvars` },
    ['@common common-common', '@prod none-prod', '@generated+prod …-prod'],
  ],
  [
    { 'a.sh': 'terraform -chdir=$1 apply -var-file=network.tfvars' },
    [' none-none', '@common common-common', '@prod none-prod'],
  ],
  [{ 'a.sh': 'terraform -chdir=$1 apply -var-file=zones/$2.tfvars' }, ['@common common-common', '@prod none-prod']],
  [{ 'a.sh': `${APPLY} -var-file=zones/$1.tfvars` }, ['@common common-common', '@prod none-prod', '@unknown …-…']],
])('the environments of %j', (texts, expected) => {
  const plans = read(toFiles({ ...MODULE, ...texts })).map(
    ({ name, releases }) => `${name.replace('infra/main.tf', '')} ${elidePlaceholders(releases[0]?.namespace ?? '')}`,
  )
  assert.deepEqual(plans.toSorted(), expected.toSorted())
})

const WITH_MISSING = `${APPLY} -var-file=prod.tfvars -var-file=generated.tfvars`

test.each<Record<string, string>>([
  { 'a.sh': `echo 'b = "VALUE"' > infra/generated.tfvars\n${WITH_MISSING}` },
  { 'a.sh': `cat > infra/generated.tfvars <<EOF\nb = "VALUE"\nEOF\n${WITH_MISSING}` },
  { 'a.sh': WITH_MISSING, 'infra/prod.tfvars': 'b = "VALUE"' },
])('a diff sees what decides a variable after a missing file in %j', texts => {
  const [before, after] = ['x', 'y'].map(value => {
    const filled = Object.entries(texts).map(([path, text]) => [path, text.replace('VALUE', value)])
    return read(toFiles({ ...MODULE, ...Object.fromEntries(filled) })).at(-1)?.releases[0]?.placeholderSources
  })
  assert.notEqual(before, after)
})

test('a missing file does not make a module be evaluated again', () => {
  const files = toFiles({ ...MODULE, 'a.sh': WITH_MISSING })
  assert.equal(read(files).at(-1), read(files).at(-1))
})

test('too many combinations are unknown', () => {
  const many = Object.fromEntries(Array.from({ length: 40 }, (_, i) => [`infra/e${i}.tfvars`, `b = "${i}"`]))
  const plans = read(toFiles({ ...MODULE, ...many, 'a.sh': `${APPLY} -var-file=$1 -var-file=$2 -var-file=$3` }))
  assert.ok(plans.length < 100)
  assert.ok(plans.some(({ releases }) => releases[0]?.placeholderSources))
})
