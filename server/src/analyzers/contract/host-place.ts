import type { Path } from '../../yaml/path.ts'

/** A place in another object that can contain an object as a mapping. */
export interface HostPlace {
  /** The kind of the other object; undefined for configuration files without a kind. */
  kind?: string
  path: Path
  /** Its apiVersion and kind, if they can be omitted there. */
  implied?: { apiVersion: string; kind: string }
}
