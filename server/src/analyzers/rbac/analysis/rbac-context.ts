import type { ApiServerVerdict } from '../../../api/problem.ts'
import type { KubernetesObject } from '../../../objects/object.ts'
import type { CheckContext } from '../../contract/context.ts'
import type { AnyObject } from '../model/model.ts'

/** The input of the RBAC lint rules: one object and its context. */
export interface RbacContext {
  model: AnyObject
  object: KubernetesObject
  context: CheckContext
  /** Errors of kube-apiserver that a rule reports instead, by their place. */
  verdicts: SupersededErrors
  /** Whether other objects in the files are known; false if only this object is checked. */
  hasDeployed: boolean
}

export const createRbacContext = (
  object: KubernetesObject,
  model: AnyObject,
  context: CheckContext,
  verdicts: SupersededErrors = new Map(),
): RbacContext => ({
  model,
  object,
  context,
  verdicts,
  hasDeployed: context.deployed !== undefined,
})

/** Errors of kube-apiserver about the permission annotation, for which specific rules have better messages. */
export type SupersededErrors = ReadonlyMap<string, ApiServerVerdict>
