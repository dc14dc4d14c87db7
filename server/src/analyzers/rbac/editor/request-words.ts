import type { Editing } from '../../editing.ts'
import { userOfAccountSubject } from '../defaults.ts'
import { indexDeployedRbac } from '../deployed-index.ts'
import { listKnownBuckets } from '../sdewan/editor/known-buckets.ts'
import { resolveBucketNames } from '../sdewan/names.ts'

/** Suggests the users, groups or namespaces that appear in bindings. Service accounts are suggested as user names. */
export const suggestRbacRequestNames: Editing['requestNames'] = (part, { deployed }) =>
  (deployed?.().memo(indexDeployedRbac).bindings ?? []).flatMap(({ model, namespace }) => {
    if (part === 'Namespace') return namespace
    return model.subjects.flatMap(subject => {
      if (subject.kind === 'ServiceAccount' && part === 'User') return userOfAccountSubject(subject, model) ?? []
      return subject.kind === part ? subject.name : []
    })
  })

const WRITES: readonly string[] = ['create', 'update', 'patch', 'delete']

/** The buckets in the files, if the request writes an object that the webhook guards. */
export const suggestBucketLabels: Editing['requestLabels'] = ({ verb, apiGroup, resource = '' }, context) => {
  const names = resolveBucketNames(context.bucketPermission)
  if (!context.deployed || apiGroup !== names.group || !names.resources.includes(resource) || !WRITES.includes(verb))
    return []
  return listKnownBuckets(context.deployed().memo(indexDeployedRbac), context, names).map(
    bucket => `${names.label}=${bucket}`,
  )
}
