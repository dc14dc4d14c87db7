import assert from 'node:assert/strict'
import { Ajv } from 'ajv'
import { test } from 'vitest'
import type { Config } from '../../../server/src/config/config.ts'
import { buildConfigSchema } from '../../../server/src/config/json-schema.ts'
import { readConfig } from '../../../server/src/config/read-config.ts'
import { yamlToJson } from '../../../server/src/yaml/parse/to-json.ts'

const RULES = ['audit/unreachable-rule', 'audit/blind-spot', 'config/invalid-value', 'apiserver/warning']

const read = (text: string) => readConfig({ uri: '.whichrule.yaml', text }, new Set(RULES))

const right: [name: string, text: string, config: Config][] = [
  ['nothing', '', {}],
  ['only comments', '# later\n', {}],
  ['null', '~\n', {}],
  ['a version in quotes', 'kubernetesVersion: "1.30"\n', { kubernetesVersion: '1.30' }],
  ['a version as a number, read as written', 'kubernetesVersion: 1.30\n', { kubernetesVersion: '1.30' }],
  ['a range of versions', 'kubernetesVersion: 1.33-1.36\n', { kubernetesVersion: '1.33-1.36' }],
  ['a version left empty', 'kubernetesVersion:\n', {}],
  ['gates', 'featureGates: {A: true, B: false, C: on}\n', { featureGates: { A: true, B: false, C: true } }],
  [
    'severities, off without quotes too',
    'rules:\n  audit/blind-spot: off\n  audit/unreachable-rule: "off"\n  apiserver/warning: error\n',
    { rules: { 'audit/blind-spot': 'off', 'audit/unreachable-rule': 'off', 'apiserver/warning': 'error' } },
  ],
  [
    'names of a webhook',
    'bucketPermission:\n  annotation: team-permission\n  label:\n  resources: [widgets]\n',
    { bucketPermission: { annotation: 'team-permission', resources: ['widgets'] } },
  ],
  [
    'targets',
    'targets:\n  production: {kustomize: overlays/production}\n  test: {helm: shop, values: [test.yaml], namespace: test}\n  live: {context: prod-eu}\n',
    {
      targets: {
        production: { kustomize: 'overlays/production' },
        test: { helm: 'shop', values: ['test.yaml'], namespace: 'test' },
        live: { context: 'prod-eu' },
      },
    },
  ],
  [
    'operations for audit coverage',
    'operations:\n  Read payments: get secrets stripe -n payments\n  Pay: [create payouts.example.com -n payments, GET /pay]\n',
    {
      operations: {
        'Read payments': ['get secrets stripe -n payments'],
        Pay: ['create payouts.example.com -n payments', 'GET /pay'],
      },
    },
  ],
  ['globs', 'ignore: [vendor, "*.gen.yaml", 1]\n', { ignore: ['vendor', '*.gen.yaml', '1'] }],
  ['JSON', '{"kubernetesVersion": "1.36", "ignore": ["a"]}', { kubernetesVersion: '1.36', ignore: ['a'] }],
]

for (const [name, text, expected] of right) {
  test(`a configuration can contain ${name}`, () => {
    const { config, problems } = read(text)
    assert.deepEqual(config, expected)
    assert.deepEqual(problems, [])
  })
}

/** Invalid configurations with their expected problems, as "line:from-to rule: message". */
const wrong: [name: string, text: string, said: string[], config?: Config][] = [
  [
    'a misspelt key',
    'kubernetesVerson: 1.33\nignore: [a]\n',
    [
      '1:1-17 config/invalid-value: This has no effect: there is no setting "kubernetesVerson". Did you mean "kubernetesVersion"?',
    ],
    { ignore: ['a'] },
  ],
  ['an odd key', 'a: 1\n', ['1:1-2 config/invalid-value: This has no effect: there is no setting "a".']],
  [
    'an unknown version',
    'kubernetesVersion: "2.0"\n',
    [
      `1:20-25 config/invalid-value: "2.0" is not a supported Kubernetes version. Use the form 1.36, from 1.24, or a range such as 1.33-1.36.`,
    ],
  ],
  [
    'a list of versions',
    'kubernetesVersion: [1.33]\n',
    [
      `1:20-26 config/invalid-value: This is not a supported Kubernetes version. Use the form 1.36, from 1.24, or a range such as 1.33-1.36.`,
    ],
  ],
  [
    'a range the wrong way round',
    'kubernetesVersion: 1.36-1.33\n',
    ['1:20-29 config/invalid-value: "1.36-1.33" is reversed. Put the older version first: 1.33-1.36.'],
  ],
  [
    'a misspelt gate',
    'featureGates:\n  StrictIPCIDRValidaton: true\n  AnotherOne: true\n',
    [
      '2:3-24 config/invalid-value: This has no effect: there is no feature gate "StrictIPCIDRValidaton". Did you mean "StrictIPCIDRValidation"?',
    ],
    { featureGates: { AnotherOne: true } },
  ],
  [
    'a gate as text',
    'featureGates:\n  A: "true"\n',
    ['2:6-12 config/invalid-value: The feature gate "A" must be true or false.'],
    { featureGates: {} },
  ],
  [
    'gates as a list',
    'featureGates: [A]\n',
    ['1:15-18 config/invalid-value: This must be a mapping with one "name: value" per line.'],
  ],
  [
    'names of a webhook that are none',
    'bucketPermission:\n  anotation: a\n  label: 1\n  resources: widgets\n',
    [
      '2:3-12 config/invalid-value: This has no effect: there is no setting "anotation". Did you mean "annotation"? The valid keys are annotation, label, group and resources.',
      '3:10-11 config/invalid-value: This must be a string, such as sdewan-bucket-type.',
      '4:14-21 config/invalid-value: This must be a list, such as [mwan3rules, mwan3policies].',
    ],
    { bucketPermission: {} },
  ],
  [
    'a webhook as a word',
    'bucketPermission: a\n',
    ['1:19-20 config/invalid-value: This must be a mapping. Its keys: annotation, label, group, resources.'],
  ],
  [
    'targets that cannot be rendered',
    'targets:\n  a: {kustomise: overlays/a}\n  b: {kustomize: b, context: b}\n  c: {context: c, values: [c.yaml]}\n  d: {helm: d, namespace: D_D}\n',
    [
      '2:7-16 config/invalid-value: This has no effect: there is no setting "kustomise". Did you mean "kustomize"? The valid keys are kustomize, helm, values, set, apiVersions, release, namespace, context and expect.',
      '2:6-29 config/invalid-value: A target has one of these keys: kustomize, helm, context.',
      '3:6-32 config/invalid-value: A target has one of these keys: kustomize, helm, context.',
      '4:6-36 config/invalid-value: "values" needs "helm".',
      '5:6-31 config/invalid-value: "D_D" is not the name of a namespace, such as shop.',
    ],
    { targets: {} },
  ],
  [
    'operations without a request to the API server',
    'operations:\n  Read: [get pods, get pods --name web]\n  Connect: web -> db 5432\n  None: {}\n',
    [
      '2:20-39 config/invalid-value: Unknown flag "--name".',
      '3:12-26 config/invalid-value: Audit policies only log requests to the API server.',
      '4:9-11 config/invalid-value: Enter a request such as "get pods web-0 -n shop --as alice", "shop/web -> db/postgres TCP 5432" or "mount shop/web-0 volume data", or paste an error.',
    ],
    { operations: { Read: ['get pods'], Connect: [], None: [] } },
  ],
  [
    'an unknown rule',
    'rules:\n  audit/unreachable-rul: off\n',
    [
      '2:3-24 config/invalid-value: This has no effect: there is no rule "audit/unreachable-rul". Did you mean "audit/unreachable-rule"?',
    ],
    { rules: {} },
  ],
  [
    'a severity by another name',
    'rules: {apiserver/warning: info}\n',
    ['1:28-32 config/invalid-value: "info" is not a severity. Use one of: error, warning, information, hint, off.'],
    { rules: {} },
  ],
  [
    'a pattern that takes back',
    'ignore: ["!a"]\n',
    [
      '1:10-14 config/invalid-value: A pattern must be a string such as "vendor/**". Negated patterns ("!") are not supported.',
    ],
    { ignore: [] },
  ],
  [
    'a pattern that is none',
    'ignore: [[a], b]\n',
    [
      '1:10-13 config/invalid-value: A pattern must be a string such as "vendor/**". Negated patterns ("!") are not supported.',
    ],
    { ignore: ['b'] },
  ],
  [
    'one pattern instead of a list',
    'ignore: a\n',
    ['1:9-10 config/invalid-value: This must be a list with one "- pattern" per line.'],
  ],
  [
    'a list',
    '- a\n',
    ['1:1-4 config/invalid-value: The configuration must be a mapping with one "setting: value" per line.'],
  ],
  [
    'a key twice',
    'ignore: [a]\nignore: [b]\n',
    ['1:1-7 yaml/duplicate-key: "ignore" is repeated below, and only the last one counts.'],
    { ignore: ['b'] },
  ],
]

for (const [name, text, said, expected = {}] of wrong) {
  test(`a configuration with ${name} says so at its place`, () => {
    const { config, problems } = read(text)
    assert.deepEqual(
      problems.map(
        ({ range: { start, end }, rule, message }) =>
          `${start.line + 1}:${start.character + 1}-${end.character + 1} ${rule}: ${message}`,
      ),
      said,
    )
    assert.deepEqual(config, expected)
  })
}

test('invalid YAML in a configuration is reported, and its readable part applies', () => {
  const { problems } = read('ignore: [a]\nrules: *\n')
  assert.deepEqual(
    problems.map(({ rule, range }) => [rule, range.start.line]),
    [['yaml/syntax', 1]],
  )
})

test('a configuration cannot hide its own errors', () => {
  const { problems } = read('a: 1\nrules:\n  config/invalid-value: hint\ntargets: {a: {helm: a}, a: {helm: b}}')
  assert.deepEqual(
    problems.map(({ rule, severity }) => [rule, severity]),
    [
      ['yaml/duplicate-key', 'error'],
      ['config/invalid-value', 'error'],
      ['config/invalid-value', 'error'],
    ],
  )
})

test('keys that every JavaScript object has are unknown like any other', () => {
  const { config, problems } = read(
    '__proto__: 1\nconstructor: 2\nrules: {toString: off, __proto__: off}\nfeatureGates: {__proto__: true}\n',
  )
  assert.deepEqual(
    problems.map(({ rule }) => rule),
    ['config/invalid-value', 'config/invalid-value', 'config/invalid-value', 'config/invalid-value'],
  )
  assert.equal(Object.getPrototypeOf(config), Object.prototype)
})

test('fixes rename to what was meant', () => {
  const text = 'ignor: [a]\nrules:\n  audit/blindspot: warn\n  apiserver/warning: warn\n'
  const { problems } = read(text)
  assert.deepEqual(
    problems.map(({ fixes }) => fixes.map(({ title }) => title).join()),
    ['Rename to "ignore"', 'Rename to "audit/blind-spot"', 'Change to "warning"'],
  )
})

const docs = { finds: 'x', why: 'y' }
const validate = new Ajv({ allowUnionTypes: true }).compile(
  buildConfigSchema(RULES.map(id => ({ id, severity: 'warning', docs }))),
)
const parsed = (text: string): unknown => {
  const result = yamlToJson(text)
  return 'values' in result ? (result.values[0] ?? null) : assert.fail(result.error)
}

/** YAML 1.1 makes `off` a boolean and 1.33 a number; editors that follow YAML 1.2 do not. */
const asEditorsRead = (text: string) =>
  text
    .replace(/: off$/gm, ': "off"')
    .replace(/ on\b/, ' true')
    .replace(', 1]', ']')

for (const [name, text] of right) {
  test(`the schema for editors accepts ${name}`, () => {
    assert.ok(validate(parsed(asEditorsRead(text))), JSON.stringify(validate.errors))
  })
}

const UNSEEN_BY_THE_SCHEMA = new Set([
  'an unknown version',
  'a range the wrong way round',
  'a misspelt gate',
  'a key twice',
])

for (const [name, text] of wrong.filter(([name]) => !UNSEEN_BY_THE_SCHEMA.has(name))) {
  test(`the schema for editors rejects ${name}`, () => {
    assert.equal(validate(parsed(asEditorsRead(text))), false)
  })
}
