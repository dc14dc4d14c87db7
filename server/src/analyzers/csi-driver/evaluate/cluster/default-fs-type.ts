import type { ManifestIndex } from '../../../../cluster/cluster.ts'
import type { Container } from '../../../../cluster/read-containers.ts'
import { hasPlaceholder } from '../../../../yaml/placeholder.ts'
import { indexCsiPlugins } from './plugins.ts'

const PROVISIONER_IMAGE = /(?:csi|external)-provisioner/

const FLAG = /(?:^|\s)--?default-fstype[=\s]["']?([^\s"']*)/g

/**
 * The fsType that the driver's external-provisioner sets if the StorageClass has none; "" if it sets none. undefined if
 * the files have no such provisioner, or do not show its flag.
 */
export function findDefaultFsType(driver: string, cluster: ManifestIndex): string | undefined {
  const fsTypes = cluster
    .memo(indexCsiPlugins)
    .of(driver)
    .flatMap(({ workload, texts }) =>
      texts.containers.filter(isProvisioner).map(container => readDefaultFsType(container, workload.incomplete)),
    )
  return new Set(fsTypes).size === 1 ? fsTypes[0] : undefined
}

const isProvisioner = ({ image, texts }: Container): boolean =>
  PROVISIONER_IMAGE.test(image) || texts.some(({ text }) => text.includes('-default-fstype'))

/**
 * Reads --default-fstype from the provisioner's container; the last occurrence wins. Without the flag, version 2.0 and
 * later set no fsType, and earlier versions set ext4.
 */
function readDefaultFsType({ image, texts }: Container, isIncomplete: boolean): string | undefined {
  const commandLine = texts.map(({ text }) => text).join(' ')
  const value = [...commandLine.matchAll(FLAG)].at(-1)?.[1]
  if (value !== undefined) return /^\w*$/.test(value) && !hasPlaceholder(value) ? value : undefined
  const major = /:v?(\d+)\.\d/.exec(image)?.[1]
  if (major === undefined || isIncomplete || hasPlaceholder(commandLine)) return undefined
  return Number(major) < 2 ? 'ext4' : ''
}
