/** The defaults of a root module are an installation, unless a required variable or every command rules them out. */
import assert from 'node:assert/strict'
import { test } from 'vitest'
import { loadHclParser } from '../../../server/src/hcl-parser/load.ts'
import { readTerraform } from '../../../server/src/installers/terraform/read-terraform.ts'
import { toFiles, toInstallerFiles } from '../../support/helmfile.ts'

const hclParser = await loadHclParser()

const MODULE = {
  'infra/main.tf': 'variable "size" { default = 1 }\nresource "helm_release" "web" {\n  chart = "web"\n}\n',
  'infra/small.tfvars': 'size = 0',
}
const REQUIRED = { 'infra/variables.tf': 'variable "team" {}', 'infra/small.tfvars': 'size = 0\nteam = "a"' }
const WITH_FILE = 'terraform apply -var-file=small.tfvars'

const listNames = (files: ReturnType<typeof toFiles>): string[] =>
  Array.from(readTerraform({ ...toInstallerFiles(files), hclParser }), ({ name }) => name)

test.each<Record<string, string>>([
  {},
  { 'a.sh': `${WITH_FILE}\nterraform apply -auto-approve` },
  { 'a.sh': `terraform plan && ${WITH_FILE}` },
  { 'a.sh': `${WITH_FILE}\nterraform apply -var plan=gold` },
  { 'a.sh': `# ${WITH_FILE}` },
  { 'a.sh': `terraform apply $\{SIZE:+-var-file=$SIZE.tfvars}` },
  { 'a.sh': 'terraform apply -var-file=secrets.tfvars' },
  { 'a.sh': 'terraform -chdir=network apply -var-file=$FILE' },
  { 'a.sh': 'cd network\nterraform apply -var-file=$FILE' },
  { Makefile: `a:\n\t${WITH_FILE}\nb:\n\t$(TF) apply` },
  { 'a.sh': WITH_FILE, 'package.json': '{"scripts": {"up": "tofu apply"}}' },
  { 'infra/variables.tf': 'variable "token" {}' },
  { ...REQUIRED, 'a.sh': 'TF_VAR_team=a terraform apply' },
  { ...REQUIRED, 'infra/terraform.tfvars': 'team = "b"' },
  { ...REQUIRED, 'infra/override.tf': 'variable "team" { default = "b" }' },
])('the defaults are an installation with %j', texts =>
  assert.deepEqual(listNames(toFiles({ ...MODULE, ...texts })), ['infra/main.tf', 'infra/main.tf@small']),
)

test.each<Record<string, string>>([
  REQUIRED,
  { 'a.sh': WITH_FILE },
  { 'a.sh': 'terraform apply \\\n  -var-file "$1.tfvars"' },
  { 'a.sh': 'terraform plan -var-file=small.tfvars -out=tfplan\nterraform apply -input=false tfplan' },
  { 'a.sh': 'terraform plan -var-file=small.tfvars -out="$PLAN"\nterraform apply "$PLAN"' },
  { 'a.sh': 'terraform -chdir=network apply\nterraform -chdir=infra apply -var-file=small.tfvars' },
  { 'a.sh': `${WITH_FILE}\n$KUBECTL apply -f crds.yaml` },
  { '.github/workflows/a.yml': `steps:\n  - name: terraform apply\n    run: ${WITH_FILE}` },
  { 'infra/small.tfvars': '' },
])('the defaults are ruled out by %j', texts =>
  assert.deepEqual(listNames(toFiles({ ...MODULE, ...texts })), ['infra/main.tf@small']),
)

test('an edit of a script brings the defaults back', () => {
  const module = toFiles(MODULE)
  assert.equal(listNames([...module, ...toFiles({ 'a.sh': WITH_FILE })]).length, 1)
  assert.equal(listNames([...module, ...toFiles({ 'a.sh': 'terraform apply' })]).length, 2)
})
