/** The first click on each lens in the snippets and examples starts with the clicked object, and its fields are true. */
import assert from 'node:assert/strict'
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'vitest'
import { root } from '../../scripts/paths.ts'
import type { Explanation, TraceStep } from '../../server/src/api/explanation.ts'
import { textsOf } from '../unit/client/snippet-texts.ts'
import { askAgain, openFolder, type Page } from './click-lens.ts'

const indent = (text: string, width: number): string => text.replaceAll(/^(?=.)/gm, ' '.repeat(width))

const RBAC = 'apiVersion: rbac.authorization.k8s.io/v1'
const ROLE = `${RBAC}\nkind: ClusterRole\nmetadata:\n  name: host\n`
const BINDING = `${RBAC}\nkind: ClusterRoleBinding\nmetadata: {name: host}\nroleRef: {kind: ClusterRole, name: view}\n`
const POLICY = `apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: host, namespace: shop}
spec:
  podSelector: {matchLabels: {app: db}}
`

/** The objects around the snippets that are only a part of one, by the start of the snippet's name. */
const HOSTS: Record<string, (part: string) => string> = {
  'Audit rule': part => `apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n${part}`,
  'Network rule': part => `${POLICY}  ${part.startsWith('- to') ? 'egress' : 'ingress'}:\n${indent(part, 2)}`,
  'Network peer': part => `${POLICY}  ingress:\n  - from:\n${indent(part, 4)}`,
  'RBAC rule': part => `${ROLE}rules:\n${part}`,
  'RBAC subject': part => `${BINDING}subjects:\n${part}`,
  'Label permission': part =>
    `${ROLE}  annotations:\n${indent(part, 4)}\nrules: [{apiGroups: [""], resources: [pods], verbs: [get]}]`,
}

const snippets = readdirSync(join(root, 'snippets'))
  .map(file => JSON.parse(readFileSync(join(root, 'snippets', file), 'utf8')) as Record<string, { body: string[] }>)
  .flatMap(Object.entries<{ body: string[] }>)

for (const [name, { body }] of snippets) {
  const [snippet = ''] = textsOf(body)
  // Comments and kube-apiserver's flags have no lens.
  if (snippet.startsWith('#') || name.startsWith('kubeadm')) continue
  const [, addHost] = Object.entries(HOSTS).find(([start]) => name.startsWith(start)) ?? []
  test(`the snippet "${name}"`, () => clickAllLenses({ 'file.yaml': `${addHost?.(snippet) ?? snippet}\n` }))
}

/** Only YAML files have lenses. */
const hasYaml = (example: string): boolean =>
  Object.keys(readFolder(join(root, 'examples', example))).some(path => path.endsWith('.yaml'))

for (const example of readdirSync(join(root, 'examples')).filter(hasYaml))
  test(`the example ${example}`, () => clickAllLenses(readFolder(join(root, 'examples', example))), 300_000)

function readFolder(folder: string): Record<string, string> {
  const paths = readdirSync(folder, { recursive: true, encoding: 'utf8' }).map(path => path.replaceAll('\\', '/'))
  const files = paths.filter(path => statSync(join(folder, path)).isFile())
  return Object.fromEntries(files.map(path => [path, readFileSync(join(folder, path), 'utf8')]))
}

interface ClickedObject {
  uri: string
  firstLine: number
  lines: string[]
}

async function clickAllLenses(files: Record<string, string>): Promise<void> {
  const openFile = await openFolder(files)
  let lensCount = 0
  for (const [path, text] of Object.entries(files).filter(([path]) => path.endsWith('.yaml'))) {
    for (const { uri, line, click } of await openFile(path)) {
      lensCount++
      const page = await click()
      if (!page) continue
      const [objectText = ''] = text.split('\n').slice(line).join('\n').split(/^---/m)
      const place = `${path}:${line + 1}, ${page.request}`
      assert.ok(page.verdicts.length > 0, `${place} has no verdict`)
      const clicked = { uri, firstLine: line, lines: objectText.trimEnd().split('\n') }
      assert.ok(isAbout(clicked, page) || saysWhyNot(page), `${place} is about something else: ${page.sentences}`)
      checkOrder(clicked, page, place)
      await checkFields(page, place)
    }
  }
  assert.ok(lensCount > 0)
}

const listSteps = (steps: readonly TraceStep[]): TraceStep[] =>
  steps.flatMap(step => [step, ...listSteps(step.steps ?? [])])

/** An account, an object of SD-EWAN and an aggregated role have no rules, so the request or the reason has to name them. */
function isAbout(clicked: ClickedObject, { request, explanations, sentences }: Page): boolean {
  const { lines } = clicked
  if (lines.includes('kind: ServiceAccount'))
    return request.includes('serviceaccount:') && !sentences.some(text => text.includes('no file defines'))
  if (lines.some(line => /^apiVersion: .*sdewan/.test(line))) return /^create \S+\.sdewan\./.test(request)
  const name = /^ {2}name: (\S+)/m.exec(lines.join('\n'))?.[1]
  if (lines.includes('aggregationRule:') && sentences.some(text => text.includes(`ClusterRole ${name} `))) return true
  return hasStepIn(clicked, explanations[0]?.trace ?? [])
}

const hasStepIn = ({ uri, firstLine, lines }: ClickedObject, steps: readonly TraceStep[]): boolean =>
  listSteps(steps).some(
    step => step.uri === uri && firstLine <= step.range.start.line && step.range.start.line < firstLine + lines.length,
  )

/** The policies, bindings or unbound roles that could each be the reason. Admin policies have an order of their own. */
function listPossibleReasons({ kind, trace }: Explanation): TraceStep[] {
  const allows = ({ role, result }: TraceStep) => role === 'policy' && result === 'match'
  const isUnbound = ({ brief }: TraceStep) => brief === 'no binding'
  if (kind === 'rbac') return trace.filter(trace.slice(0, 1).some(isUnbound) ? isUnbound : allows)
  if (kind !== 'network-policy' || trace.some(({ result }) => result !== 'match')) return []
  return trace.flatMap(({ steps = [] }) => steps).filter(step => allows(step) && !/^\w+ tier\b/.test(step.reason))
}

/** If the clicked object is one of several possible reasons, the tree starts with it, and the reason names and links it. */
function checkOrder(clicked: ClickedObject, { explanations, verdicts, sentences }: Page, place: string): void {
  const reasons = explanations.slice(0, 1).flatMap(listPossibleReasons)
  if (reasons.length < 2 || !hasStepIn(clicked, reasons)) return
  const steps = listSteps(reasons.slice(0, 1))
  assert.ok(hasStepIn(clicked, steps), `${place} starts with ${steps[0]?.label}`)
  const words = sentences.join(' ').split(/[,.]?(?:\s|$)/)
  // A long reason omits the binding, and names only its role.
  const names = steps
    .filter(({ label }, index) => index === 0 || label.includes('Role '))
    .flatMap(({ label }) => label.replace(/ \(.*/, '').split(' ').slice(-1))
  assert.ok(
    names.some(name => words.includes(name)),
    `${place} does not name ${names}: ${sentences}`,
  )
  const link = verdicts[0]?.causes.find(cause => cause.place)?.place
  const isLinked = steps.some(({ uri, range }) => uri === link?.uri && range.start.line === link.range.start.line)
  assert.ok(isLinked, `${place} links to ${link?.name}`)
}

const saysWhyNot = ({ sentences: [first = ''] }: Page): boolean => /^This \w+ is not part of the answer/.test(first)

/** Choosing the shown value changes nothing, another value gives another request, and Volume is that of the answer. */
async function checkFields(page: Page, place: string): Promise<void> {
  checkVolume(page, place)
  for (const { id } of page.fields) {
    const choices = await page.listChoices(id)
    for (const { request } of choices.filter(({ isCurrent }) => isCurrent)) {
      const { headlines, sentences } = await askAgain(page, { request })
      assert.deepEqual([headlines, sentences], [page.headlines, page.sentences], `${place}: ${request}`)
    }
    const others = choices.filter(({ isCurrent }) => !isCurrent)
    for (const { request } of id === 'volume' || id === 'bucket' ? others : others.slice(0, 1)) {
      const changed = await askAgain(page, { request })
      assert.notDeepEqual(changed.fields, page.fields, `${place}: ${request} changes nothing`)
      checkVolume(changed, place)
    }
  }
}

const MODES: Record<string, string> = { PVC: 'Persistent', inline: 'Ephemeral' }

function checkVolume({ request, fields, explanations: [first] }: Page, place: string): void {
  const mode = MODES[fields.find(({ id }) => id === 'volume')?.value ?? '']
  if (mode && first?.kind === 'csi-driver') assert.equal(first.outcome.lifecycleMode, mode, `${place}: ${request}`)
}
