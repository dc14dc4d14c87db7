import type { MountSource } from '../model.ts'

/** What a volume of this type contains (k8s.io/api/core/v1, HostPathType). */
export const sourceOfHostPath = (type: string): MountSource => {
  if (type === 'File' || type === 'FileOrCreate') return 'file'
  return type === 'Directory' || type === 'DirectoryOrCreate' ? 'folder' : 'any'
}
