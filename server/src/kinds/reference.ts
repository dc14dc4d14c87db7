import type { KubernetesObject } from '../objects/object.ts'
import type { Place } from '../yaml/path.ts'

/** A place in an object. */
export interface ObjectPlace {
  object: KubernetesObject
  at: Place
}

/** A place that names or selects other objects. */
export interface Reference extends ObjectPlace {
  leadsTo(target: KubernetesObject): boolean
}
