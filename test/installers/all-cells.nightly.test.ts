import { test } from 'vitest'
import { listCells } from './cells.ts'
import { checkCell } from './check-cell.ts'

for (const cell of listCells()) test(cell.id, () => checkCell(cell))
