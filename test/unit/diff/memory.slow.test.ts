/** The memory of a diff does not grow with the number of unchanged values files. The test counts live objects, and measures no bytes. */
import assert from 'node:assert/strict'
import { Session } from 'node:inspector/promises'
import { test } from 'vitest'
import { diffSnapshots } from '../../../server/src/features/diff/diff.ts'
import { chart, podGrant, toSources } from '../../support/small-projects.ts'
import { snapshotOfTexts } from '../../support/snapshot.ts'

const FILE_COUNT = 30

function createVersion(verbs: string) {
  const valuesFiles = Array.from({ length: FILE_COUNT }, (_, i) => [`umbrella/values-${i}.yaml`, `user: user-${i}\n`])
  const template = podGrant('shop/reader', verbs, '{ kind: User, name: {{ .Values.user }} }')
  return snapshotOfTexts(
    toSources({ ...chart('umbrella', template, 'user: ada\n'), ...Object.fromEntries(valuesFiles) }),
  )
}

/** Counts the rendered Roles of the chart that survive a garbage collection. */
async function countLiveRoles(): Promise<number> {
  const session = new Session()
  session.connect()
  const { result: prototype } = await session.post('Runtime.evaluate', { expression: 'Object.prototype' })
  const { objects } = await session.post('Runtime.queryObjects', { prototypeObjectId: prototype.objectId ?? '' })
  const { result } = await session.post('Runtime.callFunctionOn', {
    objectId: objects.objectId,
    returnByValue: true,
    functionDeclaration: `function () {
      const roles = this.filter(object => Object.hasOwn(object, 'rendered') && object.kind === 'Role')
      return new Set(roles.filter(role => role.uri.startsWith('umbrella/')).map(role => role.rendered)).size
    }`,
  })
  session.disconnect()
  return result.value
}

test('the renderings for earlier values files are freed, and their results are kept', async () => {
  const task = diffSnapshots({ before: createVersion('get'), after: createVersion('get, list') }, {})
  const counts: number[] = []
  let step = task.next()
  for (; !step.done; step = task.next())
    if (step.value?.total === FILE_COUNT && step.value.done === FILE_COUNT - 1) counts.push(await countLiveRoles())
  assert.ok(counts.length > 0 && counts.every(count => count > 0 && count < FILE_COUNT / 2), `${counts}`)
  assert.equal(step.value.permissions.length, FILE_COUNT + 1)
})
