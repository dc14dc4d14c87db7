// biome-ignore-all lint/suspicious/noTemplateCurlyInString: These are templates of HCL.
import assert from 'node:assert/strict'
import { describe, test } from 'vitest'
import { readTerraform } from '../../../server/src/installers/terraform/read-terraform.ts'
import { mutated } from '../../fuzz/mutators.ts'
import { runsOf, seed } from '../../support/amount.ts'
import { hclParser } from '../../support/hcl.ts'
import { toFiles, toInstallerFiles } from '../../support/helmfile.ts'
import { randomFrom } from '../../support/random.ts'

const read = (texts: Record<string, string>) => [...readTerraform({ ...toInstallerFiles(toFiles(texts)), hclParser })]

const toRelease = (value: string) =>
  `resource "helm_release" "web" {\n  name = "web"\n  chart = "./shop"\n  values = [yamlencode({ a = ${value}\n})]\n}\n`

function assertSurvives(text: string): void {
  const plans = read({ 'main.tf': text })
  assert.ok(plans.some(({ releases, unread }) => releases.length + unread.length > 0))
  assert.equal(read({ 'main.tf': toRelease('"${1}"') })[0]?.releases[0]?.name, 'web', 'the parser still works')
}

describe('deep nesting', () => {
  const PAIRS = [
    ['[', ']'],
    ['(', ')'],
    ['{a=', '}'],
    ['"${', '}"'],
    ['<<E\n${', '}\nE\n'],
    ['-', ''],
    ['true?1:', ''],
    ['', '[*].a'],
    ['', '+1'],
    ['try(', ')'],
    ['"${', ''],
    [`<<${'E'.repeat(120)}\n\${`, `}\n${'E'.repeat(120)}\n`],
  ] as const
  for (const [opening, closing] of PAIRS)
    test(JSON.stringify(`${opening.slice(0, 9)}1${closing.slice(0, 9)}`), () => {
      for (const depth of [10, 70, 130, 300, 5000])
        assertSurvives(toRelease(`${opening.repeat(depth)}1${closing.repeat(depth)}`))
    })
})

describe('locals that double at each step', () => {
  const STEPS = [
    ['"ab"', '"${X}${X}"'],
    ['"a"', 'replace(X, "a", "aa")'],
    ['"a"', 'jsonencode([X, X])'],
    ['[1]', '[X, X]'],
    ['[1]', 'concat(X, X)'],
    ['[1, 2]', 'setproduct(X, X)'],
    ['[1]', 'true ? [X, X] : [X]'],
    ['{}', '{ a = X, b = X }'],
    ['var.a', '"${X}-${X}"'],
    ['"ab"', 'join("", split("", "${X}${X}"))'],
    ['"ab"', 'yamldecode("${X}${X}")'],
    ['"ab"', 'upper(format("%s%[1]s", X))'],
  ] as const
  for (const [first, step] of STEPS)
    test(step, () => {
      const lines = Array.from({ length: 60 }, (_, i) => `v${i + 1} = ${step.replaceAll('X', `local.v${i}`)}\n`)
      assertSurvives(`locals {\nv0 = ${first}\n${lines.join('')}}\n${toRelease('local.v60')}`)
    })
})

describe('a megabyte of garbage', () => {
  const fill = (part: string) => part.repeat(1e6 / part.length)
  const random = randomFrom(seed)
  const noise = Array.from({ length: 1e6 }, () => String.fromCharCode(random(128))).join('')
  const TEXTS = {
    noise,
    quotes: '"'.repeat(100_000),
    comments: fill('/* '),
    spaces: `"${fill(' ')}"`,
    'spaces between tokens': `${fill(' ')}1`,
    dollars: `"${fill('$')}"`,
    'a long marker': `<<${fill('E')}\n`,
    'blank lines': `<<-E\n${fill(' \n')}E\n`,
    'comments in a heredoc': `<<E\n${'/* \n'.repeat(25_000)}E\n`,
  }
  for (const [title, text] of Object.entries(TEXTS)) test(title, () => assertSurvives(toRelease(text)))
})

const MODULE: Record<string, string> = {
  'main.tf': `variable "teams" {
  type    = map(object({ verbs = optional(list(string), ["get"]) }))
  default = { a = {} }
}
locals { names = [for name, team in var.teams : "team-\${name}" if length(team.verbs) > 0] }
module "role" {
  source   = "./role"
  for_each = var.teams
  verbs    = each.value.verbs
}
resource "helm_release" "web" {
  count  = try(data.a.b.enabled, true) ? 1 : 0
  name   = "web"
  chart  = "./shop"
  values = [templatefile("values.yaml", { names = local.names }), <<-EOT
    a: \${jsonencode(local.names[*])}
  EOT
  ]
  set {
    name  = "a.b[0]"
    value = format("%s", 1 + 2)
  }
}
`,
  'role/main.tf': `variable "verbs" {}
resource "kubernetes_role" "a" {
  metadata { name = "a" }
  dynamic "rule" {
    for_each = toset(var.verbs)
    content { verbs = [rule.value] }
  }
}
resource "kubectl_manifest" "b" { yaml_body = yamlencode({ apiVersion = "v1", kind = "ServiceAccount" }) }
`,
  'values.yaml': 'names:\n%{ for name in names ~}\n- ${name}\n%{ endfor ~}\n',
  'prod.tfvars': 'teams = { b = { verbs = ["list"] } }\n',
}

test('the releases of a mutated module have an origin in its text', () => {
  const random = randomFrom(seed)
  const texts = Object.values(MODULE)
  assert.ok(read(MODULE).some(({ releases, manifests }) => releases.length === 1 && manifests?.length === 2))
  for (const [path, original] of Object.entries(MODULE))
    for (let round = 0; round < runsOf(2000); round++) {
      const text = mutated(original, random, texts[random(texts.length)] ?? '')
      for (const { releases, unread } of read({ ...MODULE, [path]: text })) {
        for (const { origin } of releases)
          assert.ok(origin.start <= origin.end && origin.end <= origin.file.text().length, text)
        // An internal error is reported as a limit.
        assert.ok(text.length > 5000 || !unread.some(({ title }) => title.includes('too large')), text)
      }
    }
})
