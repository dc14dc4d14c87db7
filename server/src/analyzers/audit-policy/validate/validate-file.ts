import { Policy } from '../../../generated/validators.js'
import type { Minor } from '../../../kubernetes/version.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import { schemaInVersion } from '../../../objects/schema-terms.ts'
import { fieldsOf } from '../../../yaml/fields.ts'
import { findStructureProblems, type StructureProblem } from '../../validation/structure.ts'
import type { AuditPolicy } from '../model/model.ts'
import { readAuditPolicy } from '../model/read.ts'
import { auditPolicySchema } from '../model/schema.ts'
import { findAuditHeaderFault, type HeaderFault, readTypeHeader } from './header.ts'
import { type AuditPolicyError, validateAuditPolicy } from './validate.ts'

/** Everything that kube-apiserver checks when it loads a policy. `load.ts` decides which of it is reported. */
export interface FileValidation {
  policy: AuditPolicy
  header: HeaderFault | undefined
  kindGiven: boolean
  rulesGiven: boolean
  structure: StructureProblem[]
  errors: AuditPolicyError[]
}

export function validateAuditPolicyFile(object: KubernetesObject, version: Minor): FileValidation {
  const { root } = object
  const structure = findStructureProblems(root, Policy, schemaInVersion(auditPolicySchema, version))
  const wrongTypes = structure.filter(problem => problem.type === 'Decode')
  const header = readTypeHeader(root)
  const headerDecodes = !wrongTypes.some(({ path }) => path[0] === 'apiVersion' || path[0] === 'kind')
  const policy = readAuditPolicy(root, {
    path: object.path,
    // A policy embedded in another object is a file of its own.
    document: isFile(object) && DOCUMENT_SEPARATOR.test(object.document.text) ? object.index : 0,
    kindLeftOut: header.apiVersion !== undefined && object.kind === undefined && !object.implied,
    isPart: object.implied === true && object.path.length === 0,
    complete: wrongTypes.length === 0 && object.document.problems.length === 0,
  })
  return {
    policy,
    header: headerDecodes && !object.implied ? findAuditHeaderFault(header, version) : undefined,
    kindGiven: header.kind !== undefined,
    rulesGiven: fieldsOf(root).get('rules') !== undefined,
    structure,
    errors: validateAuditPolicy(policy, version),
  }
}

/** Detects a real document separator. Helm `define` blocks are also parsed as documents, but have no separator. */
const DOCUMENT_SEPARATOR = /^---/m

const isFile = ({ path, outerPath }: KubernetesObject): boolean => path.length + outerPath.length === 0
