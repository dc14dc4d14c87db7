import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import { readHelmfiles } from '../../../server/src/installers/helmfile/read-helmfiles.ts'
import type { InstalledRelease } from '../../../server/src/installers/plan.ts'
import { PLACEHOLDER } from '../../../server/src/yaml/placeholder.ts'
import { mutated } from '../../fuzz/mutators.ts'
import { runsOf, seed } from '../../support/amount.ts'
import { objectsIn } from '../../support/helm/charts.ts'
import { ECHO_CHART, readTexts, renderCase, renderEcho, toFiles, toInstallerFiles } from '../../support/helmfile.ts'
import { HELMFILE_CASES, printExpected } from '../../support/helmfile-cases.ts'
import { randomFrom } from '../../support/random.ts'

const ROOT = 'helmfile.yaml.gotmpl'
const WEB = 'releases:\n- name: web\n  chart: ./shop\n'

function readRelease(helmfile: string, files: Record<string, string> = {}): InstalledRelease {
  const releases = readTexts({ [ROOT]: helmfile, ...files }).flatMap(plan => plan.releases)
  assert.ok(releases[0] && releases.length === 1, `${releases.length} releases`)
  return releases[0]
}

const readTemplate = (text: string) => readRelease(`${WEB}  values: [v.gotmpl]`, { 'v.gotmpl': text })
const valuesOf = (release: InstalledRelease) => JSON.parse(objectsIn(renderEcho(release))[0] ?? '').values
const listUnknownKeys = ({ unknown }: InstalledRelease) => unknown.flatMap(({ keys }) => keys ?? '*')

describe('known values', () => {
  for (const helmfileCase of HELMFILE_CASES)
    test(helmfileCase.title, () => assert.deepEqual(renderCase(helmfileCase), objectsIn(printExpected(helmfileCase))))

  test.each([true, false])('a conditionTemplate gives %s', isOn => {
    const { isDisabled, unknown } = readRelease(
      `values: [{a: ${isOn}}]\n---\n${WEB}  conditionTemplate: "{{\`{{ .Values.a }}\`}}"`,
    )
    assert.deepEqual([isDisabled, unknown], [!isOn, []])
  })

  test('an unknown condition can change the values that version 0 reads in the same part', () => {
    const text = `environments: {default: {values: [{a: {{ if env "X" }}1{{ else }}2{{ end }} }]}}\n${WEB}  values: [a: {{ .Values.a }}]`
    assert.deepEqual(listUnknownKeys(readRelease(text)), ['a'])
  })

  test('version 0 renders a .yaml file with the values of the same part', () => {
    const text = `environments: {default: {values: [{a: 1}]}}\n${WEB}  values:\n  - a: {{ .Values | get "a" 2 }}`
    assert.deepEqual(
      renderCase({ title: '', files: { 'helmfile.yaml': text }, releases: {} }),
      objectsIn(printExpected({ releases: { 'default/web': { a: 1 } } })),
    )
  })
})

describe('unknown values', () => {
  test.each([
    'env "X"',
    'env "X" | default "y" | quote',
    'requiredEnv "X" | b64enc',
    'printf "%s" (exec "id" (list))',
    'fetchSecretValue "a" | upper | trunc 3',
    '"ref+vault://a/b"',
    'readFile "missing"',
    '(readFile "missing" | fromYaml).a.b',
    'eq (env "X") "a"',
    'not (env "X")',
    'env "X" | empty | ternary 1 2',
    'has "a" (list (env "X"))',
  ])('%s is a placeholder', expression => {
    const release = readTemplate(`a: {{ ${expression} }}`)
    assert.deepEqual([valuesOf(release), release.unknown], [{ a: PLACEHOLDER }, []])
  })

  test.each([
    ['a: 1\n{{ if env "X" }}b: {c: 1}{{ end }}', ['b.c']],
    ['a: {{ if eq (env "X") "1" }}1{{ else if env "Y" }}1{{ else }}2{{ end }}', ['a']],
    ['a: {{ and (env "X") true }}', ['a']],
    ['a: 1\n{{ if and (env "X") false }}b: 1{{ end }}', []],
    ['{{ with env "X" }}a: {{ . }}{{ end }}', ['a']],
    ['a:\n{{ range env "X" | splitList "," }}\n- {{ . }}{{ end }}', ['a']],
    ['a:\n  {{ env "X" }}: 1', ['a']],
    ['{{ if not (env "X") }}{{ fail "set X" }}{{ end }}a: 1', []],
    ['{{ exec "values" (list) }}', ['*']],
    ['a: {{ .Values.missing }}', ['*']],
    [`a: 1${'{{ if env "X" }}{{ end }}'.repeat(9)}`, ['*']],
  ])('the template %j leaves %j unknown', (text, keys) => assert.deepEqual(listUnknownKeys(readTemplate(text)), keys))

  test.each([
    [`${WEB}{{ if env "X" }}\n  set: [{name: a.b, value: 1}]\n{{ end }}`, ['a.b']],
    [`{{ if not (env "X") }}\n${WEB}{{ end }}`, ['*']],
    [`${WEB}  installed: {{ env "X" | default "false" }}`, ['*']],
    [`${WEB}  values: [missing.yaml]`, ['*']],
    [`${WEB}  values: [{{ env "X" | default "a" }}.yaml]\n  missingFileHandler: Warn`, ['*']],
    [`${WEB}  jsonPatches: [{patch: []}]`, ['*']],
    [`helmDefaults: {postRenderer: edit}\n${WEB}`, ['*']],
    [`${WEB}  set: [{name: a.b, file: a.txt}, {name: a.b, value: 1}]`, ['a.b']],
    [`${WEB}  valuesPathPrefix: env/`, ['*']],
    [`helmDefaults: {args: [--set, "a=1,b[0].c=2", --wait]}\n${WEB}`, ['a', 'b']],
    [`helmDefaults: {syncArgs: [-f missing.yaml]}\n${WEB}`, ['*']],
    [`helmDefaults: {args: [--wait]}\n${WEB}`, []],
    [`environments: {default: {mergeStrategy: fallback}}\n${WEB}`, ['*']],
    [`${WEB}  hooks: [{command: rm}]`, []],
    [`environments: {default: {values: [missing.yaml]}}\n---\n${WEB}  installed: {{ .Values.on }}`, ['*', '*']],
  ])('the helmfile %j leaves %j unknown', (text, keys) => {
    const release = readRelease(text)
    assert.deepEqual([release.name, release.isDisabled, listUnknownKeys(release)], ['web', false, keys])
  })

  test.each(['selectors: [name=db]', 'inherits: [templates]'])('a child with %s is uncertain', field => {
    const { unknown } = readRelease(`helmfiles: [{path: child.yaml, ${field}}]`, { 'child.yaml': WEB })
    assert.deepEqual(
      unknown.map(({ affectsAllObjects }) => affectsAllObjects),
      [true],
    )
  })

  test('a default of a variable only counts outside of the values', () => {
    const release = readRelease(
      '{{ $x := env "X" | default "shop" }}releases: [{name: {{ quote $x }}, namespace: {{ env "Y" }}, chart: ./{{ $x }}, values: [{a: {{ $x }}}]}]',
    )
    assert.deepEqual(
      [release.name, release.namespace, release.chart, valuesOf(release)],
      ['shop', undefined, { type: 'local', folder: 'shop' }, { a: PLACEHOLDER }],
    )
  })

  test('a reference in a plain file is a placeholder', () =>
    assert.deepEqual(valuesOf(readRelease(`${WEB}  values: [a.yaml]`, { 'a.yaml': 'a: ref+vault://a' })), {
      a: PLACEHOLDER,
    }))
})

describe('command lines', () => {
  const FILES = { 'a.yaml': 'a: {b: 1}\nc: [1]', 'ci/near.yaml': 'd: 1' }
  const readKeys = (text: string, path = 'ci/deploy.sh') =>
    listUnknownKeys(readRelease(WEB, { ...FILES, [path]: text }))

  test.each([
    ['helmfile apply --set a.b=$X,c=1 --set=d="x y"', ['a.b', 'c', 'd']],
    ['cd x && helmfile \\\n  sync --values a.yaml', ['a.b', 'c']],
    ['helmfile sync --values ./near.yaml', ['d']],
    ['helmfile apply --values "$FILE"', ['*']],
    ['helmfile apply --set $PAIR', ['*']],
    ['helmfile --state-values-file missing.yaml apply', ['*']],
    ['helmfile apply --args "--set a=1 -f near.yaml"', ['a', 'd']],
    ['helmfile apply --args "--set a=1 $MORE"', ['a', '*']],
    ['helmfile apply --args "--timeout $SECONDS"', []],
    ['FLAGS="--set a=1"\nhelmfile apply $FLAGS', ['a']],
    ['helmfile "$1" --set a=1', ['a']],
    ['helmfile template --set a=1 | kubectl apply -f -', ['a']],
    ['helmfile template --set a=$X > out.yaml', []],
    ['helmfile diff --set a=$X && helmfile apply', []],
    ['helmfile lint --set a=1; helm upgrade x y --set b=1', []],
    ['echo "Run helmfile apply --set a=1"', []],
    ['cat <<EOF\n  helmfile apply --set a=1\nEOF', []],
    ['# helmfile apply --set a=1', []],
    ['kind create cluster\nhelmfile apply --set a=1', []],
    ['helmfile -e other apply --set a=1', []],
  ])('the script %j leaves %j unknown', (text, keys) => assert.deepEqual(readKeys(text), keys))

  test.each([
    ['Makefile', 'HELMFILE := helmfile --set a=1\ndeploy:\n\t@$(HELMFILE) apply --set b=1', ['b', 'a']],
    ['Makefile', 'local:\n\tminikube start\n\thelmfile sync --set a=1\nup:\n\thelmfile sync --set b=1', ['b']],
    ['.github/workflows/a.yml', '- with:\n    helmfile-args: apply --set a=${{ x || y }} --set b=1', ['a', 'b']],
    ['.github/workflows/a.yml', '- name: helmfile apply --set a=1', []],
    ['package.json', '{"scripts": {"deploy": "helmfile apply --set a=1", "b": "c --set d=1"}}', ['a']],
    ['deploy.py', 'run(["helmfile", "apply", "--set", "a=1"])', ['a']],
    ['README.md', 'helmfile apply --set a=1', []],
  ])('%s with %j leaves %j unknown', (path, text, keys) => assert.deepEqual(readKeys(text, path), keys))

  test.each(['--state-values-set a.b=1', '--state-values-file a.yaml'])('%s gives placeholders', flag => {
    const helmfile = `values: [{a: {b: 0, d: 0}}]\n---\n${WEB}  values: [{{ toJson .Values.a }}]`
    const release = readRelease(helmfile, { ...FILES, 'deploy.sh': `helmfile ${flag} apply` })
    assert.deepEqual([valuesOf(release), listUnknownKeys(release)], [{ b: PLACEHOLDER, d: 0 }, []])
  })

  test.each([
    ['helmfile -f "$ROOT/site-a.yaml" apply', ['site-a.yaml']],
    ['helmfile --file=site-$1.yaml sync', ['site-a.yaml', 'site-b.yaml']],
    ['helmfile -f site-a.yaml lint', []],
    ['helmfile -f "$1.yaml" apply', []],
  ])('%s names %j', (script, names) =>
    assert.deepEqual(
      readTexts({ 'site-a.yaml': WEB, 'site-b.yaml': WEB, 'deploy.sh': script }).map(({ name }) => name),
      names,
    ),
  )

  test('each file of state values has its own text for a diff', () => {
    const script = 'helmfile --state-values-file a.yaml --state-values-file ci/near.yaml apply'
    const texts = readRelease(WEB, { ...FILES, 'deploy.sh': script }).unknown.map(({ text }) => text)
    assert.ok(Object.values(FILES).every(content => texts.join().includes(content)))
  })

  test('a command that names a helmfile passes nothing to another', () => {
    const plans = readTexts({ [ROOT]: WEB, 'site.yaml': WEB, 'deploy.sh': 'helmfile -f site.yaml apply --set a=1' })
    assert.deepEqual(
      plans.map(({ releases }) => releases.flatMap(listUnknownKeys)),
      [[], ['a']],
    )
  })
})

describe('charts', () => {
  const REPOSITORIES =
    'repositories: [{name: web, url: "https://example.com/c"}, {name: reg, url: example.com/r, oci: true}]'
  const remote = (repository: string) => ({
    type: 'remote',
    name: 'db',
    version: '1.10',
    source: { type: 'chart', repository, name: 'db', version: '1.10' },
  })
  test.each([
    ['web/db', remote('https://example.com/c')],
    ['reg/a/db', remote('oci://example.com/r/a')],
    ['oci://example.com/db:1.10', remote('oci://example.com')],
    ['stable/db', { ...remote(''), source: undefined }],
    ['./sh{{ env "X" }}', { type: 'unknown', folders: ['shop'] }],
  ])('%s', (chart, expected) =>
    assert.deepEqual(
      readRelease(`${REPOSITORIES}\nreleases: [{name: a, version: 1.10, chart: '${chart}'}]`).chart,
      expected,
    ),
  )

  test('a folder of manifests is not a release', () =>
    assert.deepEqual(
      readTexts({ [ROOT]: 'releases: [{name: a, chart: ./plain}]', 'plain/a.yaml': '' })[0]?.releases,
      [],
    ))
})

describe('plans', () => {
  const FILES = {
    [ROOT]: `bases: [envs.yaml]\n---\n${WEB}  values: ["{{ .Environment.Name }}.yaml", all.yaml, v.gotmpl]`,
    'envs.yaml': 'environments: {dev: {}, prod: {}}',
    ...Object.fromEntries(['dev.yaml', 'prod.yaml', 'all.yaml', 'v.gotmpl'].map(path => [path, 'a: 1'])),
  }

  test('there is one for each environment', () =>
    assert.deepEqual(
      readTexts(FILES).map(({ name, alternatives, inputs, releases }) => [
        name,
        alternatives,
        inputs,
        releases[0]?.editableFile,
      ]),
      ['dev', 'prod'].map(name => [`${ROOT}@${name}`, ROOT, ['envs.yaml', 'v.gotmpl'], `${name}.yaml`]),
    ))

  test('a file that declares any environment has a further one with an unknown name', () =>
    assert.deepEqual(
      readTexts({ [ROOT]: `environments:\n  {{ .Environment.Name }}: {}\n---\n${WEB}` }).map(({ name }) => name),
      [ROOT, `${ROOT}@other`],
    ))

  test('an included helmfile is not a root', () => {
    const plans = readTexts({ 'a/helmfile.yaml': '', 'z/helmfile.yaml': 'helmfiles: [../a/helmfile.yaml]' })
    assert.deepEqual(
      plans.map(({ name }) => name),
      ['z/helmfile.yaml'],
    )
  })

  test('a release and its rendered values have an origin', () => {
    const release = readTexts(FILES)[0]?.releases[0]
    const layer = release?.values.at(-1)
    const origins = [release?.origin, layer && 'root' in layer ? layer.originOf(['a']) : undefined]
    assert.deepEqual(
      origins.map(origin => origin?.file.text().slice(origin.start, origin.end)),
      ['web', '1'],
    )
  })

  test('the result is reused until a file that it needs changes', () => {
    const files = toFiles({ ...FILES, ...ECHO_CHART })
    const read = (changed: Record<string, string>) =>
      readHelmfiles(toInstallerFiles([...files, ...toFiles(changed)]))[0]
    const first = read({})
    assert.equal(read({ 'unrelated.yaml': '' }), first)
    assert.notEqual(read({ 'v.gotmpl': 'a: 2' }), first)
  })
})

describe('helmfiles that cannot be evaluated', () => {
  const bomb = Array.from({ length: 40 }, (_, i) => `a${i + 1}: &a${i + 1} [*a${i}, *a${i}]`).join('\n')
  test.each([
    ['a missing key', `${WEB}  namespace: {{ .Values.a }}`, ':4'],
    ['invalid YAML', `${WEB}  a: b: c`, ':4'],
    ['a remote base', `bases: ["git::https://example.com/a"]\n${WEB}`, ':1'],
    ['a recursive base', `bases: [${ROOT}]\n${WEB}`, ':1'],
    ['a recursive template', `{{ define "a" }}{{ include "a" . }}{{ end }}{{ include "a" . }}\n${WEB}`, ':1'],
    ['a huge loop', `{{ range until 9999 }}{{ range until 9999 }}{{ end }}{{ end }}\n${WEB}`, ':1'],
    ['aliases that double', `a0: &a0 1\n${bomb}\n${WEB}`, ':10'],
  ])('%s', (_, text, line) => {
    const [plan] = readTexts({ [ROOT]: text })
    assert.deepEqual(
      plan?.unread.map(({ title, origin }) => `${title}:${text.slice(0, origin?.start).split('\n').length}`),
      [ROOT + line],
    )
    const { name, chart, unknown } = readRelease(text)
    assert.deepEqual([name, chart, unknown[0]?.title], [undefined, { type: 'local', folder: 'shop' }, ROOT])
  })

  test('templates that give no release are not read', () => {
    const [plan] = readTexts({ [ROOT]: `{{ if .Namespace }}\n${WEB}{{ end }}` })
    assert.equal(plan?.unread.length, 1)
  })

  test('a remote child leaves the other releases known', () => {
    const [plan] = readTexts({ [ROOT]: `helmfiles: ["git::https://example.com/a"]\n${WEB}` })
    assert.deepEqual([plan?.unread.length, plan?.releases.map(({ unknown }) => unknown)], [1, [[]]])
  })

  test('no prefix of a helmfile throws', () => {
    for (const { files } of HELMFILE_CASES)
      for (const [path, text] of Object.entries(files))
        for (let end = 0; end < text.length; end += 3) readTexts({ ...files, [path]: text.slice(0, end) })
  })

  test('the releases of a mutated helmfile have an origin in its text', () => {
    const random = randomFrom(seed)
    const texts = HELMFILE_CASES.flatMap(({ files }) => Object.values(files))
    for (const { files } of HELMFILE_CASES)
      for (const [path, original] of Object.entries(files))
        for (let round = 0; round < runsOf(200); round++) {
          const text = mutated(original, random, texts[random(texts.length)] ?? '')
          for (const { origin } of readTexts({ ...files, [path]: text }).flatMap(({ releases }) => releases))
            assert.ok(origin.start <= origin.end && origin.end <= origin.file.text().length, text)
        }
  })
})
