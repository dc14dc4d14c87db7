import type { OtherPods, Reach, ReachPolicy, ReachRule, ReachWorkload } from '../../api/reach.ts'
import type { AnswerProvenance } from '../../api/target.ts'
import type { KubernetesObject } from '../../objects/object.ts'
import type { Place } from '../../yaml/path.ts'

/** Which workloads the user asks about. */
export interface ReachScope {
  /** The scope as shown to the user. */
  title: string
  /** Set if the scope is a whole namespace. */
  namespace?: string
  isIn(workload: { kind: string; namespace: string; name: string }): boolean
  /** The maximum number of pairs of different workloads that may connect. Further workloads in the scope are omitted. */
  mostConnections: number
}

/** `Reach` before it has ranges: everything in a file has an object and a place in it. */
export interface ReachDraft extends Omit<Reach, 'ends' | 'policies' | 'rules' | 'dependsOn' | keyof AnswerProvenance> {
  ends: EndpointDraft[]
  policies: (Unplaced<ReachPolicy> & InObject)[]
  rules: (Unplaced<ReachRule> & { at: Place })[]
  notes: string[]
}

export type EndpointDraft = (Unplaced<ReachWorkload> & InObject) | OtherPods

type Unplaced<T> = Omit<T, 'uri' | 'document' | 'range' | 'path'>

interface InObject {
  object: KubernetesObject
  at: Place
}
