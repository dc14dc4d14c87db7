/** What an unknown says about itself, and which edits change the text that a diff compares. */
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: These are templates of Terraform.
import { describe, expect, test } from 'vitest'
import { INPUT_LIMITS } from '../../../server/src/base/limits.ts'
import { loadHclParser } from '../../../server/src/hcl-parser/load.ts'
import type { InstallPlan, Unknown } from '../../../server/src/installers/plan.ts'
import { readTerraform } from '../../../server/src/installers/terraform/read-terraform.ts'
import { readTexts, toFiles, toInstallerFiles } from '../../support/helmfile.ts'
import { format, read } from './read-commands.ts'

const hclParser = await loadHclParser()

const listUnknowns = (plans: readonly InstallPlan[]): Unknown[] =>
  plans.flatMap(({ releases, manifests = [], unread, calls = [] }) => [
    ...unread,
    ...releases.flatMap(({ unknown, placeholderSources = [] }) => [...unknown, ...placeholderSources]),
    ...manifests.flatMap(({ unknown }) => unknown ?? []),
    ...calls,
  ])

const compared = (plans: readonly InstallPlan[]) => listUnknowns(plans).map(({ text }) => text)

function summarize({ title, origin, why, message, keys }: Unknown): string {
  const place = origin && `${origin.file.path}:${origin.file.text().slice(0, origin.start).split('\n').length}`
  return [title, place, why, message, keys?.join()].filter(Boolean).join(' | ')
}

/** "«a¦b»" is a before the edit, and b after it. */
function isChange(readPlans: (text: string) => InstallPlan[], edit: string): boolean {
  const [before = [], after] = ['$1', '$2'].map(side => compared(readPlans(edit.replace(/«(.*?)¦(.*?)»/gs, side))))
  expect(before).not.toEqual([])
  return JSON.stringify(before) !== JSON.stringify(after)
}

describe('helmfile', () => {
  const ROOT = 'helmfile.yaml.gotmpl'
  const WEB = 'releases:\n- name: web\n  chart: ./shop\n  values:\n  - size: 1\n'
  const IF = (condition: string, body = 'a: true') => `{{ if ${condition} }}\n    ${body}\n{{ end }}\n`
  const readRoot = (text: string) => readTexts({ [ROOT]: text })
  const readWeb = (text: string) =>
    readRoot(text).map(plan => ({ ...plan, releases: plan.releases.filter(({ name }) => name === 'web') }))

  test.each([
    `${WEB}${IF('«env "A"¦not (env "A")»')}`,
    `${WEB}${IF('env "«A¦B»"')}`,
    `${WEB}${IF('eq (env "A") "«x¦y»"')}`,
    `${WEB}${IF('eq (env "A" | default "«x¦y»") "x"')}`,
    `${WEB}${IF('eq (exec "a" (list) | default "«x¦y»") "x"')}`,
    `${WEB}${IF('eq (coalesce (env "A") "«x¦y»") "x"')}`,
    `${WEB}${IF('or (env "A") (env "«B¦C»")')}`,
    `${WEB}${IF('env "«B¦C»" | or (env "A")')}`,
    `${WEB}${IF('«and¦or» (env "A") (env "B")')}`,
    `{{ $b := env "«B¦C»" }}\n${WEB}${IF('or (env "A") $b')}`,
    `{{ $a := env "«A¦B»" }}{{ $b := lower $a }}\n${WEB}${IF('$b')}`,
    `{{ $a := false }}{{ if env "«A¦B»" }}{{ $a = true }}{{ end }}\n${WEB}${IF('$a')}`,
    `values: [{a: {{ env "«A¦B»" | quote }} }]\n---\n${WEB}${IF('.Values.a')}`,
    `{{ define "a" }}{{ env "«A¦B»" }}{{ end }}\n${WEB}${IF('include "a" .')}`,
    `${WEB}${IF('env "A"', 'a: «1¦2»')}`,
    `${WEB}${IF('env "A"', 'a: {{ env "«B¦C»" }}')}`,
    `${WEB}    a: {{ if env "A" }}«1{{ else }}2¦2{{ else }}1»{{ end }}`,
    `${WEB}    «a¦b»: {{ env "A" }}`,
    `${WEB}  installed: {{ env "«A¦B»" }}`,
    `${WEB}  set: [{name: a, value: {{ if «env "A"¦not (env "A")» }}{{ env "B" }}{{ else }}{{ env "C" }}{{ end }} }]`,
    `releases:\n{{ if env "«A¦B»" }}\n- {name: web, chart: ./shop}\n{{ end }}`,
  ])('a diff sees %j', edit => expect(isChange(readWeb, edit)).toBe(true))

  test.each([
    `«¦# A comment.\n»${WEB}${IF('env "A"')}`,
    `${WEB}    memory: «1¦2»\n${IF('env "A"')}`,
    `{{ $«a¦b» := env "A" }}\n${WEB}${IF('$«a¦b»')}`,
    `${WEB}${IF('env "A"')}- name: db\n  chart: ./shop\n  values:\n  - b: 1\n${IF('env "«B¦C»"')}`,
    `${WEB.replace('\n', `\n- name: db\n  chart: ./shop\n  values:\n  - b: 1\n«¦${IF('env "B"')}»`)}${IF('env "A"')}`,
  ])('a diff ignores %j', edit => expect(isChange(readWeb, edit)).toBe(false))

  test.each([
    ['b: «1¦2»\n{{ if env "A" }}a: 1{{ end }}', false],
    ['b: 1\n{{ if env "«A¦B»" }}a: 1{{ end }}', true],
  ])('a values template %j', (edit, expected) =>
    expect(isChange(text => readTexts({ [ROOT]: `${WEB}  - v.gotmpl`, 'v.gotmpl': text }), edit)).toBe(expected),
  )

  test.each<[string, Record<string, string>, RegExp]>([
    [`${WEB}${IF('and (env "A") (env "B")')}`, {}, /^a condition on \$A and \$B \| helmfile.yaml.gotmpl:6 \| a$/],
    [`${WEB}    a: {{ requiredEnv "A" | quote }}`, {}, /^\$A \| helmfile.yaml.gotmpl:6 \| a$/],
    ['releases:\n\t- name: web', {}, /gotmpl:2 \| invalid \| found character/],
    [`${WEB}{{ end }}`, {}, /gotmpl:6 \| invalid \| unexpected/],
    [`${WEB}{{ "hunter2" "b" | }}{{ template "a" "hunter2" ) }}`, {}, /^(?!.*hunter2).*gotmpl:6 \| invalid/],
    [`bases:\n- ${ROOT}`, {}, /gotmpl:2 \| over-limit \| a helmfile includes itself/],
    ['{{ range until 9999 }}{{ range until 9999 }}{{ end }}{{ end }}', {}, /over-limit \| the helmfile takes/],
    [`${WEB}  - v.gotmpl`, { 'v.gotmpl': 'a: 1\nb: {{ .Values.b }}' }, /^v.gotmpl \| v.gotmpl:2 \| invalid \| the key/],
    [`values: [e.yaml]\n---\n${WEB}`, { 'e.yaml': 'a:\n\tb: 1' }, /^e.yaml \| e.yaml:2 \| invalid/],
    [`${WEB}  - gone.yaml`, {}, /^gone.yaml \| helmfile.yaml.gotmpl:6 \| missing$/],
  ])('describes %j', (text, others, expected) =>
    expect(listUnknowns(readTexts({ [ROOT]: text, ...others })).map(summarize)[0]).toMatch(expected),
  )

  test('a failure is listed once with all files that it read, and a chart gets one release', () => {
    const text = `bases: [base.gotmpl]\n---\n${WEB}`
    const [plan] = readTexts({
      'helmfile.d/a.yaml': text.replace('./', '../'),
      'helmfile.d/b.yaml': text.replace('./', '../'),
      'helmfile.d/base.gotmpl': '{{ end }}',
    })
    expect(plan?.unread.map(({ title, why }) => `${title} ${why}`)).toEqual(['helmfile.d/base.gotmpl invalid'])
    expect(plan?.unread.flatMap(({ otherFiles = [] }) => otherFiles.map(({ path }) => path))).toEqual([
      'helmfile.d/a.yaml',
      'helmfile.d/b.yaml',
    ])
    expect(plan?.releases).toHaveLength(1)
  })
})

describe('Terraform', () => {
  const readFiles = (texts: Record<string, string>) => [
    ...readTerraform({ ...toInstallerFiles(toFiles(texts)), hclParser }),
  ]
  const release = (values: string) =>
    `variable "a" {}\nvariable "b" {}\nresource "helm_release" "web" {\n  chart = "web"\n  values = [${values}]\n}\n`
  const readValues = (values: string) => readFiles({ 'main.tf': release(values) })

  test.each([
    '"x: ${var.«a¦b»}"',
    '"«x¦y»: ${var.a}"',
    '"x: «${var.a}¦\'${var.a}\'»"',
    '"x: ${var.«a¦b»}\\ny: ${var.«b¦a»}"',
    '"x: ${var.«a¦b»}-${var.«b¦a»}"',
    '"x: ${«lower¦upper»(var.a)}"',
    '"x: ${replace("a${var.a}", "a", "«b¦c»")}"',
    '"x: ${var.a ? «1 : 2¦2 : 1»}"',
    '"# ${var.«a¦b»}\\nx: 1"',
    'var.«a¦b»',
    'yamlencode({ x = var.«a¦b», y = var.«b¦a» })',
    'yamlencode({ x = [«var.a, 1¦1, var.a»] })',
    'yamlencode(yamldecode("x: ${var.«a¦b»}\\ny: ${var.«b¦a»}"))',
    'yamlencode(«¦!»var.a ? { x = 1 } : { x = 2 })',
    'yamlencode(var.a ? { x = 1 } : { x = «2¦3» })',
    'yamlencode(«¦!»var.a ? { x = var.a } : { x = var.b })',
    '"x:\\n  ${var.a}: «1¦2»"',
  ])('a diff sees %s', edit => expect(isChange(readValues, edit)).toBe(true))

  test.each([
    '"«¦z: 1\\n»x: ${var.a}\\ny: «1¦2»"',
    'yamlencode({ x = "a-${var.a}", y = «1¦2» })',
    'jsonencode(yamldecode("x: ${var.a}\\ny: «1¦2»"))',
    '"y: «1¦2»\\n%{ if var.a }x: 1\\n%{ endif }"',
    '"y: «1¦2»\\nx:\\n  ${var.a}: 1"',
  ])('a diff ignores %s', edit => expect(isChange(readValues, edit)).toBe(false))

  test('the variables stay unknown if a broken file is too long to locate its error', () => {
    const text = `# ${'a'.repeat(INPUT_LIMITS.hclErrorLength)}\na = = 1\n`
    const plans = readFiles({
      'main.tf': release('yamlencode({ x = var.a })'),
      'variables.tf': 'variable "a" { default = 1 }',
      'terraform.tfvars': text,
    })
    expect(listUnknowns(plans).map(summarize)).toEqual(['var.a | main.tf:5 | x'])
  })

  test('each source has its keys', () =>
    expect(
      listUnknowns(readValues('yamlencode({ x = { y = var.a }, z = "${var.a}${var.b}" })')).map(summarize),
    ).toEqual(['var.a | main.tf:5 | x.y,z', 'var.b | main.tf:5 | z']))

  test.each([
    ['terraform.tfvars.json', '{\n"a": true,\n}', /json:3 \| invalid \| expected/],
    ['terraform.tfvars.json', '{\n"a": hunter2\n}', /json:2 \| invalid \| unexpected character/],
    ['terraform.tfvars', 'b = 1\na = [1 2]]\nc = 1', /tfvars:2 \| invalid \| unexpected/],
    ['terraform.tfvars', 'b = {\n  c = 1\n  d = = 2\n}\n', /tfvars:3 \| invalid \| unexpected "="/],
    ['more.tf', 'resource "helm_release" "db" {\n  chart = "db"\n', /^more.tf \| more.tf:2 \| invalid .* end of file/],
  ])('a broken %s is named: %j', (path, text, expected) => {
    const plans = readFiles({ 'main.tf': release('yamlencode({ w = other.x.id, x = var.a })'), [path]: text })
    expect(listUnknowns(plans).map(summarize)).toContainEqual(expect.stringMatching(expected))
  })

  const manifest = (kind: string, name: string) =>
    `resource "kubectl_manifest" "${name}" {\n  yaml_body = yamlencode({ kind = "${kind}", metadata = { name = "${name}" }, data = { a = local.ca } })\n}\n`

  test.each([
    [manifest('Secret', 'a'), ['ca.pem']],
    [manifest('ConfigMap', 'a'), ['ca.pem']],
    [manifest('PushSecret', 'a'), ['ca.pem']],
    [manifest('Tenant', 'a'), []],
    [manifest('ConfigMap', 'aws-auth'), []],
    [manifest('Secret', 'a') + manifest('Role', 'b'), []],
    [manifest('Secret', 'a') + release('local.ca'), []],
    [manifest('Secret', 'a').replace('{\n', '{\n  count = length(local.ca)\n'), []],
  ])('the passive inputs of %j', (text, paths) =>
    expect(readFiles({ 'main.tf': `locals { ca = file("ca.pem") }\n${text}` })[0]?.passiveInputs).toEqual(paths),
  )
})

describe('other languages', () => {
  const readPython = (text: string) =>
    read('a.py', `${text}\nrun(["helm", "install", "web", "charts/app", "--set", "a=" + a])`)

  test.each([
    ['print("«a¦b»")', false],
    ['«¦logger.info(\n  f"a {a}",\n)»', false],
    ['print("«a¦b»", file=sys.stderr)', false],
    ['"""«a¦b»"""', false],
    ['if not a:\n  raise ValueError("«a¦b»")', false],
    ['a = "«a¦b»"', true],
    ['a = """«a¦b»"""', true],
    ['print("«a¦b»", file=values)', true],
    ['print("a"); a = «1¦2»', true],
    ['«¦print(flags.pop())»', true],
    ['«¦print(f"{flags.pop()}")»', true],
    ['«¦raise ValueError("a")»', true],
  ])('%j', (edit, expected) => expect(isChange(readPython, edit)).toBe(expected))

  test('the place of an unknown does not tell two equal commands apart', () =>
    expect(format('a.sh', 'helm upgrade web charts/app -f $V\n'.repeat(2))).toEqual(['?/web <$V>']))

  test.each(['Retry', 'Say() { "$@"; }\nSay', 'log_info() { echo "$*"; "$@"; }\nlog_info'])('%j runs helm', start =>
    expect(format('a.sh', `${start} helm upgrade web charts/app -n shop`)).toEqual(['shop/web']),
  )
})
