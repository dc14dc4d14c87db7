import { expect, test } from 'vitest'
import { format, read } from './read-commands.ts'

const HELM = 'helm upgrade --install web charts/app -n shop'
const TEMPLATE = 'helm template web charts/app -n shop'
const azure = (...steps: string[]) => `steps:\n${steps.map(step => `  - ${step}\n`).join('')}`
const variable = (name: string) => `$\{${name}}`

test.each([
  ['Jenkinsfile', `steps { sh '${HELM} --set a.b=1' }`, 'shop/web a.b=1'],
  ['Jenkinsfile', `sh '${HELM} --wait'`, 'shop/web'],
  [
    'Jenkinsfile',
    `sh """\n  ${HELM} \\\\\n    --set a=${variable('env.A')} -f env/prod.yaml\n"""`,
    'shop/web env/prod.yaml a=?',
  ],
  ['Jenkinsfile.prod', `sh(script: "${HELM} " +\n  "--set a=" + tag, label: 'b')`, 'shop/web a=?'],
  ['Jenkinsfile', `dir('charts/app') { sh 'helm upgrade web . --set a=1' }`, '?/web a=1'],
  ['Jenkinsfile', `sh "helm upgrade web ${variable('WORKSPACE')}/charts/app --set a=1"`, '?/web a=1'],
  [
    'Jenkinsfile',
    `stage('a') { sh 'kind create cluster; ${HELM} --set a=1' }\nstage('b') { sh '${HELM} --set b=1' }`,
    'shop/web b=1',
  ],
  ['Jenkinsfile', `sh "${HELM} $FLAGS"`, 'shop/web <$FLAGS>'],
  ['Jenkinsfile', `sh 'helm template web charts/app -n shop --set a=1 | kubectl apply -f -'`, 'shop/web a=1'],
  [
    'deploy.py',
    `run([\n  "helm", "upgrade", "web", "charts/app",\n  "--set", f"a={tag}",\n], check=True)`,
    '?/web a=?',
  ],
  ['deploy.py', `result = run(["helm", "install", name, "charts/app", "--set", "a=1"])`, '?/? a=1'],
  ['deploy.py', `run(["helm", "install", "web", "charts/app"] + flags)`, '?/web <an expression>'],
  [
    'deploy.py',
    `command = ["helm", "install", "web", "charts/app"]\ncommand += ["--set", "a=1"]`,
    '?/web <an expression>',
  ],
  ['deploy.mjs', `spawn('helm', ['upgrade', 'web', 'charts/app', '--set', 'a=1'])`, '?/web a=1'],
  ['justfile', `ns := "shop"\ngo tag:\n  @helm upgrade -i web charts/app -n {{ns}} --set a={{tag}}`, 'shop/web a=?'],
  [
    'ci.yml',
    azure(`script: >\n      ${HELM}\n      --set a=$(tag),b=${variable('{ parameters.b }')}`),
    'shop/web a=?,b=?',
  ],
  ['ci.yml', azure(`bash: sh -c "${HELM} --set a=1" > log 2>&1`), 'shop/web a=1'],
  ['ci.yml', azure(`run: { command: "${HELM} --set a=<< parameters.a >>" }`), 'shop/web a=?'],
  [
    'ci.yml',
    azure('{ task: HelmDeploy@0, inputs: { command: upgrade, chartPath: charts/app, overrideValues: a=1 } }'),
    '?/? a=1',
  ],
  ['ci.yml', azure('helm/upgrade_helm_chart: { chart: charts/app, values_to_override: a=1 }'), '?/? a=1'],
  ['ci.yml', `env:\n  NS: shop\n${azure(`run: helm install web charts/app -n ${variable('NS')}`)}`, 'shop/web'],
  ['deploy.py', `helpers.run_logged("${HELM}")`, 'shop/web'],
  ['a.sh', `log_and_run ${HELM}`, 'shop/web'],
  ['a.sh', `with_login ${HELM}`, 'shop/web'],
  ['a.sh', `terraform-wrapper ${HELM}`, 'shop/web'],
  ['a.sh', `ignore_errors ${HELM}`, 'shop/web'],
  ['Taskfile.yml', `tasks:\n  default: ${HELM}`, 'shop/web'],
  ['Taskfile.yml', `tasks:\n  deploy-docs: [${HELM}]`, 'shop/web'],
  ['task.yaml', azure('{ image: alpine/helm, args: [upgrade, web, charts/app], command: [helm] }'), '?/web'],
  ['a.sh', `kubectl apply -f <(${TEMPLATE})`, 'shop/web'],
  ['a.sh', `out=$(${TEMPLATE})\necho "$out" | kubectl apply -f -`, 'shop/web'],
  ['a.sh', `out=$(${TEMPLATE})\nkubectl apply -f - <<< "$out"`, 'shop/web'],
  ['a.sh', `${TEMPLATE} | sed s/a/b/ | kubectl apply -f -`, 'shop/web <a filter of helm template>'],
  ['a.sh', `${TEMPLATE} --output-dir out\nkubectl apply -R -f out/app`, 'shop/web'],
  ['Makefile', `out.yaml:\n\t${TEMPLATE} > $@\ngo: out.yaml\n\tkubectl apply -f $<`, '@out.yaml shop/web'],
  ['justfile', `go:\n  ${TEMPLATE} > out.yaml\n  kubectl apply -f out.yaml`, 'shop/web'],
  ['.drone.yml', azure(`commands: ["${HELM} --set a=1"]`), 'shop/web a=1'],
])('reads the helm command in %s: %s', (path, text, release) => expect(format(path, text)).toEqual([release]))

test.each([
  ['Jenkinsfile', `// sh '${HELM} --set a=1'`],
  ['Jenkinsfile', `echo '${HELM} --set a=1'`],
  ['Jenkinsfile', `sh '${HELM} --set a=1 --dry-run'`],
  ['Jenkinsfile', `sh 'helm template web charts/app --set a=1'`],
  ['tool.py', `"""\n${HELM} --set a=1\n"""`],
  ['ci.yml', azure('run: kind create cluster', `run: ${HELM} --set a=1`)],
  ['tool.py', `HINT = "${HELM}"\nraise RuntimeError("${HELM}")`],
  ['a.sh', `log_info ${HELM}`],
  ['a.sh', `logWarning ${HELM}`],
  ['a.sh', `log::info ${HELM}`],
  ['a.sh', `${TEMPLATE}\nkubectl apply -f - < other.yaml`],
  ['a.sh', `${TEMPLATE} > out.yaml\nkubectl apply -f other.yaml`],
  ['a.sh', `out=$(${TEMPLATE})\necho "$other" | kubectl apply -f -`],
  ['justfile', `up:\n  kind create cluster\ne2e: up\n  ${HELM}`],
  ['site.yml', `extra:\n  install_command: ${HELM}`],
  ['action.yml', `inputs:\n  run: { description: a, default: ${HELM} }`],
  ['main.tf', `output "next" {\n  value = { command = "${HELM}" }\n}`],
  ['main.tf', `variable "a" {\n  description = "${HELM}"\n}`],
  ['release.yml', `release:\n  footer: ${HELM}`],
  ['tool.py', `doc.add_paragraph("${HELM}")`],
  ['tool.py', `assert "${HELM}" in run(page)`],
  ['tool.mjs', `expect(page).toContain('${HELM}')`],
  ['issue.yml', `placeholder: ${HELM} --set a=1`],
])('%s installs nothing: %s', (path, text) => expect(format(path, text)).toEqual([]))

test.each([
  ['Jenkinsfile', `environment {\n  A = 'VALUE'\n}\nsh "${HELM} --set a=$A"`, true],
  ['Jenkinsfile', `environment {\n  B = 'VALUE'\n}\nsh "${HELM} --set a=$A"`, false],
  ['deploy.py', `a = "VALUE"\nrun(f"${HELM} --set a={a}")`, true],
  ['ci.yml', `variables:\n  - name: a\n    value: VALUE\n${azure(`script: ${HELM} --set a=$(a)`)}`, true],
])('a diff compares the definitions of the variables in %s: %s', (path, text, isCompared) =>
  expect(read(path, text)[0]?.calls?.some(call => call.text.includes('VALUE'))).toBe(isCompared),
)

const SETS = `${HELM} --set a=1`

test.each([
  ['tool.py', `def f():\n  return "${SETS}"`, false],
  ['tool.py', `lines.append("${SETS}")\nrun(["git", "status"])`, false],
  ['tool.py', `STEPS = ["${SETS}"]\nfor step in STEPS:\n  print(step)`, false],
  ['site.mjs', `export default { hero: { command: "${SETS}" } }`, false],
  ['main.tf', `locals {\n  next = "${SETS}"\n}`, false],
  ['site.yml', `hero:\n  snippet: ${SETS}`, false],
  ['tool.py', `STEPS = [\n  "${SETS}",\n]\nfor step in STEPS:\n  os.system(step)`, true],
  ['tool.py', `def step(line):\n  subprocess.Popen(line)\nstep("${SETS}")`, true],
  ['tool.py', `assert run(shlex.split("${SETS}")) == 0`, true],
  ['tool.mjs', `await $\`${SETS}\``, true],
  ['tool.mjs', `await exec({ line: '${SETS}' })`, true],
  ['tool', `#!/usr/bin/env ruby\nout = \`${SETS}\``, true],
  ['Jenkinsfile', `sh label: 'a',\n  script: '${SETS}'`, true],
  ['Jenkinsfile', `"${SETS}".execute()`, true],
  ['main.tf', `provisioner "remote-exec" {\n  inline = [\n    "${SETS}",\n  ]\n}`, true],
  ['main.tf', `locals {\n  a = "${SETS}"\n}\nprovisioner "local-exec" {\n  command = local.a\n}`, true],
  ['mise.toml', `[tasks]\nship = "${SETS}"`, true],
  ['Taskfile.yml', `tasks:\n  ship: ${SETS}`, true],
  ['play.yml', `- ansible.builtin.shell: ${SETS}`, true],
])('%s with %j shows that it runs the command: %s', (path, text, isRun) =>
  expect(read(path, text)[0]?.releases.map(({ values, conditions }) => [values.length, !conditions])).toEqual([
    [Number(isRun), isRun],
  ]),
)

const EXTRA = 'helm upgrade --install extra charts/app -n shop'

test.each([
  ['Jenkinsfile', `sh '${HELM}'\nsh '${EXTRA}'`, []],
  ['Jenkinsfile', `when { branch 'main' }\nsteps {\n  sh '${HELM}'\n  sh '${EXTRA}'\n}`, []],
  ['Jenkinsfile', `sh '${HELM}'\nif (params.EXTRA) {\n  sh '${EXTRA}'\n}`, ['extra']],
  ['deploy.py', `if __name__ == "__main__":\n  run("${HELM}")\n  run("${EXTRA}")`, []],
  ['deploy.py', `if extra:\n  run("${EXTRA}")\nrun("${HELM}")`, ['extra', 'web']],
  ['a.ps1', `if ($x) { ${EXTRA} }\n${HELM}`, ['extra', 'web']],
  ['ci.yml', azure(`script: ${HELM}`, `script: ${EXTRA}\n    condition: eq(variables.a, 1)`), ['extra']],
  ['a.sh', `${HELM} && ${EXTRA}`, []],
  ['a.sh', `${HELM}\nif [ -n "$A" ]; then ${EXTRA}; fi`, ['extra']],
])('the optional releases in %s: %s', (path, text, names) =>
  expect(read(path, text)[0]?.releases.flatMap(({ name, conditions }) => (conditions ? name : []))).toEqual(names),
)

test.each([
  [
    ['web -n dev', 'web -n prod'],
    ['@dev dev/web', '@prod prod/web'],
  ],
  [
    ['web-dev -n dev', 'web-prod -n prod', 'db -n data'],
    ['@dev dev/web-dev; data/db', '@prod prod/web-prod; data/db'],
  ],
  [['web -n web', 'db -n db'], ['web/web; db/db']],
])('the recipes for %j are the clusters %j', (releases, plans) => {
  const recipes = releases.map((release, at) => `r${at}:\n  helm install ${release} charts/app\n`)
  expect(format('justfile', recipes.join(''))).toEqual(plans)
})

test("a caller's value is only in a name if the release shows it", () => {
  const callers = { 'ci.sh': 'NS=shop FLAGS=hunter2 ./a.sh\nNS=hunter2 ./other.sh' }
  expect(read('a.sh', 'helm install web charts/app -n $NS', callers)[0]?.name).toBe('a.sh@shop')
  expect(read('a.sh', `${HELM} $FLAGS`, callers)[0]?.name).toBe('a.sh@called')
})
