import { test } from 'vitest'
import { listCases, runCase } from '../../cli/run-case.ts'
import { runIn } from './in-process.ts'

for (const id of listCases()) test(id, () => runCase(id, runIn))
