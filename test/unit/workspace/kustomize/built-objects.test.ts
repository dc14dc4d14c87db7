/** Whichrule builds the objects that the real kustomize builds, or says that it does not know them. */
import assert from 'node:assert/strict'
import { describe, it } from 'vitest'
import { parseAllDocuments } from 'yaml'
import { runSync } from '../../../../server/src/base/task.ts'
import { describeGap } from '../../../../server/src/cluster/gap.ts'
import { hasUnknownChanges } from '../../../../server/src/objects/object.ts'
import { fileOfText } from '../../../../server/src/workspace/files/source-file.ts'
import { createSnapshot } from '../../../../server/src/workspace/snapshot/snapshot.ts'
import { nodeToValue } from '../../../../server/src/yaml/value.ts'
import { BUILT_EXACTLY, MOVED_CHARTS, REJECTED, WITH_UNKNOWN_CHANGES } from '../../../support/kustomize/building.ts'
import { type OverlayProject, recordingName } from '../../../support/kustomize/overlays.ts'
import { readRecording } from '../../../support/recordings.ts'

interface Manifest {
  kind: string
  metadata: { name: string; namespace?: string }
}

function build({ texts }: OverlayProject) {
  const files = texts.map(text => fileOfText(text))
  const [target] = runSync(
    createSnapshot(files, { targets: [{ kustomize: 'prod' }], only: 'selected' }).targets(),
  ).built
  assert.ok(target)
  const objects = target.resources.flatMap(({ object, optional }) => (optional === undefined ? object : []))
  const known = objects.filter(object => !hasUnknownChanges(object))
  return {
    manifests: known.map((object): Manifest => JSON.parse(JSON.stringify(nodeToValue(object.root)))),
    gaps: [
      ...target.gaps.map(describeGap),
      ...objects.filter(hasUnknownChanges).map(({ kind }) => `a changed ${kind}`),
    ],
  }
}

/** kubectl reads the output as YAML 1.1. */
const recordedManifests = (project: OverlayProject): Manifest[] =>
  parseAllDocuments(readRecording(recordingName(project, 'prod')).text, { version: '1.1' }).map(document =>
    document.toJS(),
  )

const byTitle = (manifests: readonly Manifest[]) =>
  Object.fromEntries(manifests.map(manifest => [`${manifest.kind} ${manifest.metadata.name}`, manifest]))

describe('The objects are those that kustomize builds with', () => {
  for (const project of [...BUILT_EXACTLY, ...MOVED_CHARTS]) {
    it(project.title, () => {
      const { manifests, gaps } = build(project)
      assert.deepEqual(gaps, [])
      assert.deepEqual(byTitle(manifests), byTitle(recordedManifests(project)))
    })
  }
})

describe('Some objects are unknown, and the others are those that kustomize builds with', () => {
  for (const project of WITH_UNKNOWN_CHANGES) {
    it(project.title, () => {
      const { manifests, gaps } = build(project)
      const recorded = byTitle(recordedManifests(project))
      assert.notDeepEqual(gaps, [])
      assert.deepEqual({ ...recorded, ...byTitle(manifests) }, recorded)
    })
  }
})

describe('There is a gap, because kustomize rejects', () => {
  for (const { project } of REJECTED) it(project.title, () => assert.notDeepEqual(build(project).gaps, []))
})
