import type { Truth } from '../../contract/truth.ts'
import type { StoredDriver } from '../model/served.ts'
import { createRuntimeCondition, type MountFacts } from './facts.ts'

export interface Lifecycle {
  mode: 'Ephemeral' | 'Persistent'
  /** The kubelet's error; undefined: the mode is supported, or not checked. */
  error: string | undefined
}

/**
 * Checks whether the driver supports the volume's lifecycle mode. Mirrors the kubelet's csi_plugin.go: without a
 * CSIDriver only Persistent is supported, and raw block volumes are not checked.
 */
export function checkVolumeLifecycle(
  driver: StoredDriver | undefined,
  { volume }: Pick<MountFacts, 'volume'>,
): Lifecycle {
  const mode = volume.inline ? 'Ephemeral' : 'Persistent'
  if (volume.isBlock) return { mode, error: undefined }
  if (!driver)
    return { mode, error: volume.inline ? unsupported(mode, volume.driver, 'no CSIDriver object') : undefined }
  if (driver.volumeLifecycleModes.includes(mode)) return { mode, error: undefined }
  const modes = driver.volumeLifecycleModes.map(supportedMode => `"${supportedMode}"`).join(' ')
  return { mode, error: unsupported(mode, volume.driver, `only supports [${modes}]`) }
}

const unsupported = (mode: string, driver: string, why: string): string =>
  `volume mode "${mode}" not supported by driver ${driver} (${why})`

export interface Attachment {
  /** Kubernetes creates a VolumeAttachment, and the kubelet waits for it. */
  volumeAttachment: boolean
  /** The driver's controller is called to attach the volume. */
  controllerPublish: Truth
  why: 'inline' | 'no-driver' | 'required' | 'not-required'
}

/** Inline volumes are never attached, regardless of attachRequired. */
export function resolveAttachment(driver: StoredDriver | undefined, facts: MountFacts): Attachment {
  if (facts.volume.inline) return { volumeAttachment: false, controllerPublish: false, why: 'inline' }
  const isRequired = driver?.attachRequired ?? true
  const requirement = isRequired ? 'required' : 'not-required'
  const why = driver ? requirement : 'no-driver'
  const publishes = isRequired ? evaluateDriverCapability('PUBLISH_UNPUBLISH_VOLUME', facts) : false
  return { volumeAttachment: isRequired, controllerPublish: publishes, why }
}

/**
 * Checks whether the driver has a capability. Drivers report capabilities only at runtime, so the result is conditional
 * unless the request lists them.
 */
export const evaluateDriverCapability = (capability: string, { capabilities }: MountFacts): Truth =>
  capabilities?.has(capability) ?? [createRuntimeCondition(`the driver has ${capability}`)]
