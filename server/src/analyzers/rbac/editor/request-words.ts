import type { Editing } from '../../editing.ts'
import { accountOf } from '../defaults.ts'
import { indexDeployedObjects } from '../deployed-index.ts'
import { knownBuckets } from '../sdewan/editor/known-buckets.ts'
import { bucketNames } from '../sdewan/names.ts'

/** What bindings name. Service accounts are users in a request. */
export const requestNames: Editing['requestNames'] = (part, { deployed }) =>
  (deployed?.().memo(indexDeployedObjects).bindings ?? []).flatMap(({ model, namespace }) => {
    if (part === 'Namespace') return namespace
    return model.subjects.flatMap(subject => {
      if (subject.kind === 'ServiceAccount' && part === 'User') return accountOf(subject, model) ?? []
      return subject.kind === part ? subject.name : []
    })
  })

const WRITES: readonly string[] = ['create', 'update', 'patch', 'delete']

/** The buckets in the files, if the request writes an object that the webhook guards. */
export const requestLabels: Editing['requestLabels'] = ({ verb, apiGroup, resource = '' }, context) => {
  const names = bucketNames(context.bucketPermission)
  if (!context.deployed || apiGroup !== names.group || !names.resources.includes(resource) || !WRITES.includes(verb))
    return []
  return knownBuckets(context.deployed().memo(indexDeployedObjects), context, names).map(
    bucket => `${names.label}=${bucket}`,
  )
}
