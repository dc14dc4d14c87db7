/**
 * Restores the environment variables after each file. Vitest only does that before each test, which is too late for the
 * modules that the next file of the same process imports.
 */
import { afterAll, vi } from 'vitest'

afterAll(() => void vi.unstubAllEnvs())
