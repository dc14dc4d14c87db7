/** Checks the properties that hold for any file with a policy, if Whichrule sees that file alone. */
import assert from 'node:assert/strict'
import { distinctBy } from '../../server/src/base/distinct-by.ts'
import { openWorkspace, type SourceText } from '../../server/src/index.ts'
import { formatMinor, NEWEST, OLDEST } from '../../server/src/kubernetes/version.ts'
import { PRESETS } from '../../server/src/rules/presets.ts'
import { applySafeFixes, findForbiddenEffects } from '../support/safe-fixes.ts'
import { checkOrThrow } from '../support/strict-check.ts'
import { type Checkout, readFile } from './checkout.ts'

interface FileResults {
  readonly total: number
  readonly failures: readonly string[]
}

const POLICY_KIND = /\bkind"?: *["']?(\w*Role|\w*RoleBinding|\w*NetworkPolicy|Policy|CSIDriver)\b/

const ALL_VERSIONS = `${formatMinor(OLDEST)}-${formatMinor(NEWEST)}`

const REQUESTS = [
  'get secrets db -n shop --as alice',
  'kubectl exec web-0 -n shop',
  'GET /healthz',
  'GET /api as nobody',
  'shop/web -> default/(app=web) TCP 80',
  '10.0.0.7 -> kube-system/(k8s-app=kube-dns) UDP 53',
  'mount default/web volume data',
]

const PROPERTIES = [assertProblemsAreInFile, assertAnswersHaveTraces, assertFixesAreSafe]

export function checkFiles(checkout: Checkout): FileResults {
  const manifests = checkout.paths.filter(path => /\.(ya?ml|json)$/.test(path)).map(path => readFile(checkout, path))
  const files = distinctBy(
    manifests.filter(({ text }) => POLICY_KIND.test(text)),
    ({ text }) => text,
  )
  return { total: files.length, failures: files.flatMap(findFailure) }
}

function findFailure(file: SourceText): string[] {
  try {
    for (const assertProperty of PROPERTIES) assertProperty(file)
    return []
  } catch (error) {
    return [`${file.uri}: ${error instanceof Error ? error.stack : error}`]
  }
}

function assertProblemsAreInFile(file: SourceText): void {
  const lines = file.text.split('\n').length
  for (const { range, rule } of checkOrThrow([file], { kubernetesVersion: ALL_VERSIONS, presets: PRESETS }))
    assert.ok(range.start.line <= range.end.line && range.end.line < lines, `${rule} reports an invalid range.`)
}

function assertAnswersHaveTraces(file: SourceText): void {
  const { explain } = openWorkspace([file])
  for (const request of REQUESTS)
    for (const { trace } of explain(request)) assert.ok(trace, `The answer to "${request}" has no trace.`)
}

function assertFixesAreSafe(file: SourceText): void {
  const fixedFiles = applySafeFixes([file])
  const [effect] = fixedFiles ? findForbiddenEffects([file], fixedFiles) : []
  assert.ok(effect === undefined, `The safe fixes have this effect: ${JSON.stringify(effect)}`)
}
