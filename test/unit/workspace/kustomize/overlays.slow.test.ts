/** Answers about a kustomization's source files must equal the answers about the real kustomize output. */

import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { memoizeByObject } from '../../../../server/src/base/memoize.ts'
import { check, openWorkspace, type Problem, type SourceText } from '../../../../server/src/index.ts'
import { PRESETS } from '../../../../server/src/rules/presets.ts'
import { sampleOf } from '../../../support/amount.ts'
import {
  OPEN,
  type OverlayProject,
  recordingName,
  SAME_NAMES,
  SHARED_WITH_ANOTHER,
  SUPPORTED,
  TWO_NAMESPACES,
} from '../../../support/kustomize/overlays.ts'
import { readRecording } from '../../../support/recordings.ts'

const REQUESTS = ['system', 'prod'].flatMap(namespace =>
  ['manager', 'my-manager', 'my-manager-x'].flatMap(name => [
    `list pods -n ${namespace} --as system:serviceaccount:${namespace}:${name}`,
    `list pods -n ${namespace} --as system:serviceaccount:ci:other`,
    `list nodes --as system:serviceaccount:${namespace}:${name}`,
    `get configmaps my-settings -n ${namespace} --as system:serviceaccount:${namespace}:${name}`,
    `${namespace}/${name} -> kube-system/kube-dns UDP 53`,
    `${namespace}/${name} -> ${namespace}/${name} 8443`,
    `${namespace}/(app=manager) -> ${namespace}/${name} 8443`,
    `${namespace}/(app=manager,env=prod) -> ${namespace}/(app=manager) 8443`,
  ]),
)

const workspaceOf = memoizeByObject((texts: SourceText[]) => openWorkspace(texts))

/** kustomize sorts labels, so their order can differ. An object that the build drops or renames is still in the sources, but not in the output. */
const answers = (texts: SourceText[], request: string, target?: string) =>
  workspaceOf(texts)
    .explain(request, { target })
    .map(({ outcome, verdict }) => [
      'allowed' in outcome && outcome.allowed,
      verdict
        .replaceAll('not in this installation', 'not in these files')
        .replace(/[\w./-]+=[\w.-]+(?:, ?[\w./-]+=[\w.-]+)+/g, labels => labels.split(/, ?/).sort().join()),
    ])

const allowedIn = (texts: SourceText[], request: string) => answers(texts, request)[0]?.[0]

const readBuilt = (project: OverlayProject, overlay: string) => [readRecording(recordingName(project, overlay))]

function assertSameAnswers(project: OverlayProject, requests: readonly string[]): void {
  const built = readBuilt(project, 'prod')
  // The output is one file, which always gets a verdict. So does an overlay that is selected.
  for (const request of requests)
    assert.deepEqual(answers(project.texts, request, 'prod'), answers(built, request), request)
}

describe('Answers about the files are those about what kustomize builds with', () => {
  for (const project of SUPPORTED) it(project.title, () => assertSameAnswers(project, sampleOf(REQUESTS)))
})

describe('The files have the problems of what kustomize builds with', () => {
  const rulesOf = (problems: Problem[]) => problems.map(({ rule, severity }) => `${severity} ${rule}`).sort()
  for (const project of [...SUPPORTED, SAME_NAMES, SHARED_WITH_ANOTHER, TWO_NAMESPACES]) {
    for (const overlay of project.overlays) {
      it(`${project.title}, overlay ${overlay}`, () => {
        const found = openWorkspace(project.texts, { targets: [{ kustomize: overlay }], presets: PRESETS }).check({
          target: overlay,
        })
        assert.deepEqual(rulesOf(found), rulesOf(check(readBuilt(project, overlay), { presets: PRESETS })))
      })
    }
  }
})

it('Objects of the same name in different folders keep their own references', () => {
  const names = ['jobs', 'nodes']
  const requests = names.flatMap(name =>
    names.map(resource => `list ${resource}. -n ${name} --as system:serviceaccount:${name}:${name}-manager`),
  )
  assertSameAnswers(SAME_NAMES, requests)
})

it('An answer does not depend on an overlay that also has the service account or the pods', () => {
  const requests = ['list pods -n ops --as system:serviceaccount:ops:manager', 'ops/manager -> ops/manager 8443']
  assertSameAnswers(SHARED_WITH_ANOTHER, requests)
})

it('A question about the namespace of an overlay gets the answer of that overlay', () => {
  for (const request of REQUESTS) {
    const built = readBuilt(TWO_NAMESPACES, /\bprod[/: ]/.test(request) ? 'prod' : 'system')
    assert.equal(allowedIn(TWO_NAMESPACES.texts, request), allowedIn(built, request), request)
  }
})

describe('An answer about the files depends if the one about what kustomize builds differs because of', () => {
  for (const project of OPEN) {
    it(project.title, () => {
      const built = project.overlays.map(overlay => readBuilt(project, overlay))
      let open = 0
      for (const request of REQUESTS) {
        const answer = allowedIn(project.texts, request) ?? true
        if (answer === 'depends') open++
        else for (const texts of built) assert.equal(allowedIn(texts, request) ?? true, answer, request)
      }
      assert.notEqual(open, 0)
    })
  }
})
