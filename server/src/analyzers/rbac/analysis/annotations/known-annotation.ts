import type { ValueSyntax } from './value-syntax.ts'

/** The kinds of RBAC objects whose annotations are checked. */
export type AnnotatedKind = 'Role' | 'ClusterRole' | 'RoleBinding' | 'ClusterRoleBinding' | 'ServiceAccount'

/** An annotation that a well-known tool or the cluster itself reads. */
export interface KnownAnnotation {
  /** The whole key, or a prefix if it ends with "." */
  key: string
  /** One sentence for hovers. */
  means: string
  /** The kinds of RBAC objects on which it has an effect. */
  on: readonly AnnotatedKind[]
  /** Whether its tool reads it on pods. */
  isReadOnPods?: true
  /** The objects that it belongs on, in words. */
  belongs: string
  value?: ValueSyntax
  /** The key of another annotation that must be on the same object for this annotation to have an effect. */
  needs?: string
  /** Wrong keys that are often used instead. */
  mistaken?: readonly string[]
  /** Whether it is a label. */
  label?: true
}
