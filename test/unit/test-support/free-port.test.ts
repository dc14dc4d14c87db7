import { expect, it } from 'vitest'
import { findFreePort } from '../../support/free-port.ts'

it('never gives out a port twice, or one that the system can give to another program', async () => {
  const ports = await Promise.all(Array.from({ length: 50 }, findFreePort))
  expect(new Set(ports).size).toBe(50)
  expect(Math.max(...ports)).toBeLessThan(32_768)
})
