import type { KubernetesObject } from '../objects/object.ts'
import { createReader } from '../objects/struct-reader.ts'

/** The part of a CSIDriver that decides whether its attacher has any work. */
export interface DriverAttachment {
  name: string
  /** false also if the value is unknown. */
  isAttachRequired: boolean
}

export function readDriverAttachment({ kind, root, path }: KubernetesObject): DriverAttachment | undefined {
  if (kind !== 'CSIDriver') return undefined
  const reader = createReader(root, path)
  const spec = reader.struct('spec')
  const isAttachRequired = !spec?.given('attachRequired') || spec.bool('attachRequired') === true
  return { name: reader.struct('metadata')?.text('name') ?? '', isAttachRequired }
}
