import type { KubernetesObject } from '../../../objects/object.ts'
import type { Schema } from '../../../objects/schema-terms.ts'
import { type DecodedObject, toDecodedJson } from '../../validation/to-decoded-json.ts'
import { apiGroupOfRoleRef, apiGroupOfSubject } from './defaults.ts'
import { isBindingModel, type RbacObject } from './model.ts'
import { CLUSTER_SCOPED } from './names.ts'

/** The object with its defaults (pkg/apis/rbac/v1/defaults.go); a cluster-scoped object has no namespace. */
export function applyRbacDefaults(object: KubernetesObject, model: RbacObject, schema: Schema): DecodedObject {
  const value = (toDecodedJson(object.root, schema) ?? {}) as DecodedObject
  if (CLUSTER_SCOPED.some(kind => kind === model.kind)) {
    const { namespace: _, ...metadata } = (value.metadata ?? {}) as DecodedObject
    value.metadata = metadata
  }
  if (!isBindingModel(model)) return value
  const subjects = model.subjects.map((subject, i) => ({
    ...((value.subjects as DecodedObject[])[i] ?? {}),
    apiGroup: apiGroupOfSubject(subject),
  }))
  const roleRef = { ...((value.roleRef ?? {}) as DecodedObject), apiGroup: apiGroupOfRoleRef(model.roleRef) }
  return { ...value, roleRef, ...(subjects.length > 0 && { subjects }) }
}
