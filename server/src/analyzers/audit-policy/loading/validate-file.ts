import { Policy } from '../../../generated/validators.js'
import type { Minor } from '../../../kubernetes/version.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { fieldsOf } from '../../../yaml/fields.ts'
import { schemaOf } from '../../schemas.ts'
import { type StructureProblem, structureProblems } from '../../validation/structure.ts'
import type { AuditPolicy } from '../model.ts'
import { readPolicy } from '../read.ts'
import { type AuditPolicyError, validatePolicy } from '../validate.ts'
import { type HeaderFault, headerFault, headerOf } from './header.ts'

/** Everything that kube-apiserver checks when it loads a policy. `load.ts` decides which of it is reported. */
export interface FileValidation {
  policy: AuditPolicy
  header: HeaderFault | undefined
  kindGiven: boolean
  rulesGiven: boolean
  structure: StructureProblem[]
  errors: AuditPolicyError[]
}

export function validateFile(object: KubernetesObject, version: Minor): FileValidation {
  const { root } = object
  const structure = structureProblems(root, Policy, schemaOf('audit-policy', version))
  const wrongTypes = structure.filter(problem => problem.type === 'Decode')
  const header = headerOf(root)
  const headerDecodes = !wrongTypes.some(({ path }) => path[0] === 'apiVersion' || path[0] === 'kind')
  const policy = readPolicy(root, {
    path: object.path,
    // A policy embedded in another object is a file of its own.
    document: isFile(object) && MARKED.test(object.document.text) ? object.index : 0,
    kindLeftOut: header.apiVersion !== undefined && object.kind === undefined && !object.implied,
    isPart: object.implied === true && object.path.length === 0,
    complete: wrongTypes.length === 0 && object.document.problems.length === 0,
  })
  return {
    policy,
    header: headerDecodes && !object.implied ? headerFault(header, version) : undefined,
    kindGiven: header.kind !== undefined,
    rulesGiven: fieldsOf(root).get('rules') !== undefined,
    structure,
    errors: validatePolicy(policy, version),
  }
}

/** Definitions of Helm are also documents, but without a mark. */
const MARKED = /^---/m

const isFile = ({ path, outerPath }: KubernetesObject): boolean => path.length + outerPath.length === 0
