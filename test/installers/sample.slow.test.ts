import { expect, test } from 'vitest'
import { CALLS, listCells } from './cells.ts'
import { CHANGES } from './changes.ts'
import { checkCell } from './check-cell.ts'
import { INSTALLERS } from './installers.ts'
import { DIMENSIONS, REGRESSION_CELLS, selectSample } from './sample.ts'

const TABLES = { installer: INSTALLERS, change: CHANGES, call: CALLS }

const sample = selectSample(listCells())

test.each(DIMENSIONS)('The sample has each %s', dimension => {
  expect(new Set(sample.map(({ names }) => names[dimension]))).toEqual(new Set(Object.keys(TABLES[dimension])))
})

test('The sample has each regression cell', () => {
  expect(sample.map(({ id }) => id)).toEqual(expect.arrayContaining(REGRESSION_CELLS))
})

for (const cell of sample) test(cell.id, () => checkCell(cell))
