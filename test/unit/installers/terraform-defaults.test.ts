/** The defaults of a root module are a plan, unless a required variable or every command rules them out. */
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

const toWorkflow = (steps: string) => ({ '.github/workflows/a.yml': `jobs:\n  a:\n    steps: [${steps}]` })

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
  { 'package.json': `{"scripts": {"prod": "${WITH_FILE}", "dev": "cd infra; terraform apply"}}` },
  { 'dns/apply.sh': WITH_FILE },
  { Makefile: `a:\n\tcd dns && ${WITH_FILE}\nb:\n\tterraform fmt infra dns`, 'dns/main.tf': '' },
  { Makefile: `a:\n\t${WITH_FILE}\nb:\n\tterraform apply # no plan needed` },
  { Makefile: 'a:\n\tterraform apply $(if $(SIZE), -var-file=$(SIZE).tfvars)' },
  { 'a.sh': `${WITH_FILE}\nterraform apply -target module.web $FLAGS "$@" > log` },
  { 'a.sh': `${WITH_FILE}\nvault exec dev -- terraform apply` },
  { 'a.sh': `${WITH_FILE}\nsh -c 'terraform apply'` },
  { 'a.sh': `${WITH_FILE}\nup() { terraform apply; }\n"$1"` },
  { 'a.sh': WITH_FILE, 'b.ps1': 'terraform apply' },
  { 'a.sh': WITH_FILE, Jenkinsfile: "steps { sh 'terraform apply' }" },
  { 'a.sh': WITH_FILE, 'b.py': 'run(["terraform", "apply"], check=True)' },
  { 'a.sh': WITH_FILE, '.gitlab-ci.yml': 'dev:\n  script: [terraform apply]' },
  { Jenkinsfile: `sh 'cd dns && ${WITH_FILE}'\nsh 'terraform fmt infra'` },
  toWorkflow(`{run: ${WITH_FILE}}, {uses: acme/terraform-apply@v1, with: {path: infra}}`),
  toWorkflow(`{run: ${WITH_FILE}}, {run: terraform apply, shell: pwsh}`),
  { 'infra/variables.tf': 'variable "token" {}' },
  { ...REQUIRED, 'a.sh': 'TF_VAR_team=a terraform apply' },
  { ...REQUIRED, 'infra/terraform.tfvars': 'team = "b"' },
  { ...REQUIRED, 'infra/override.tf': 'variable "team" { default = "b" }' },
])('the defaults are a plan with %j', texts =>
  assert.deepEqual(listNames(toFiles({ ...MODULE, ...texts })), ['infra/main.tf', 'infra/main.tf@small']),
)

test.each<Record<string, string>>([
  REQUIRED,
  { 'a.sh': WITH_FILE },
  { 'infra/a.sh': WITH_FILE },
  { 'a.sh': 'terraform apply \\\n  -var-file "$1.tfvars"' },
  { 'a.sh': 'terraform plan -var-file=small.tfvars -out=tfplan\nterraform apply -input=false tfplan' },
  { 'a.sh': 'terraform plan -var-file=small.tfvars -out="$PLAN"\nterraform apply "$PLAN"' },
  { 'a.sh': 'terraform -chdir=network apply\nterraform -chdir=infra apply -var-file=small.tfvars' },
  { 'a.sh': `${WITH_FILE}\n$KUBECTL apply -f crds.yaml` },
  { 'a.sh': `echo "Running terraform apply..."\necho terraform apply\n${WITH_FILE}` },
  { 'a.sh': 'terraform plan -var-file=small.tfvars -out=tf.out\nterraform apply tf.out' },
  { 'a.sh': 'if [ "$1" ]; then V=-var-file=$1; else V=-var-file=small.tfvars; fi\nterraform apply $V' },
  { Makefile: 'plan: ## Run terraform plan\n\tterraform plan -var-file=small.tfvars' },
  { Makefile: 'VARS = -var-file=small.tfvars\na:\n\tcd infra && terraform apply $(VARS)' },
  { 'a.sh': WITH_FILE, 'dns/apply.sh': 'terraform apply', 'dns/main.tf': '' },
  { Jenkinsfile: `echo 'terraform apply'\nsh '${WITH_FILE}'` },
  toWorkflow(`{uses: acme/setup-terraform@v1}, {name: terraform apply, run: ${WITH_FILE}}`),
  toWorkflow('{uses: acme/terraform-apply@v1, with: {path: infra, var_file: infra/small.tfvars}}'),
  { 'azure-pipelines.yml': `steps:\n  - name: terraform apply\n    run: ${WITH_FILE}` },
  { 'infra/small.tfvars': '' },
])('the defaults are ruled out by %j', texts =>
  assert.deepEqual(listNames(toFiles({ ...MODULE, ...texts })), ['infra/main.tf@small']),
)

test('an edit of a script brings the defaults back', () => {
  const module = toFiles(MODULE)
  assert.equal(listNames([...module, ...toFiles({ 'a.sh': WITH_FILE })]).length, 1)
  assert.equal(listNames([...module, ...toFiles({ 'a.sh': 'terraform apply' })]).length, 2)
})
