import type { InstallerReader } from './installation.ts'

/** A further installer is one more reader in this list. */
export const INSTALLER_READERS: readonly InstallerReader[] = []
