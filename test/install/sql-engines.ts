import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { root } from '../../scripts/paths.ts'
import type { Engine } from '../../server/src/node/audit-log/sql.ts'
import { installedPackage } from './npm-packages.ts'

/** A row of a query result. Counts are strings, because they can exceed JavaScript's safe integers. */
export type Row = Record<string, string>
export type Query = (sql: string) => Promise<Row[]>

/** The part of DuckDB's and ClickHouse's packages that tests need. They are installed into .cache, and have no types here. */
interface DuckDb {
  DuckDBInstance: { create(): Promise<{ connect(): Promise<DuckDbConnection> }> }
}
interface DuckDbConnection {
  run(sql: string): Promise<unknown>
  runAndReadAll(sql: string): Promise<{ getRowObjects(): Record<string, unknown>[] }>
}
interface ClickHouse {
  Session: new () => { query(sql: string, format?: string): string }
}

/** Each engine, with the lines of a file in the column "event" of the table audit_log. */
export const openEngine: Readonly<Record<Engine, (log: string) => Promise<Query>>> = {
  async clickhouse(log) {
    const { Session }: ClickHouse = createRequire(`${await installedPackage('chdb@3.4.0')}/`)('chdb')
    const session = new Session()
    session.query(`CREATE VIEW audit_log AS SELECT line AS event FROM file('${log}', 'LineAsString')`)
    return async sql => textsOf(JSON.parse(session.query(sql, 'JSON')).data)
  },
  async duckdb(log) {
    const folder = await installedPackage('@duckdb/node-api@1.5.6-r.1')
    const { DuckDBInstance }: DuckDb = createRequire(`${folder}/`)('@duckdb/node-api')
    const connection = await (await DuckDBInstance.create()).connect()
    await connection.run(readDocumentedView().replace('audit.log', log))
    return async sql => textsOf((await connection.runAndReadAll(sql)).getRowObjects())
  },
}

/** Returns the statement with which docs/cli.md creates the view in DuckDB. */
function readDocumentedView(): string {
  const statement = /^CREATE VIEW audit_log [^;]*/m.exec(readFileSync(`${root}/docs/cli.md`, 'utf8'))?.[0]
  if (statement === undefined) throw new Error('docs/cli.md does not create the view audit_log.')
  return statement
}

const textsOf = (rows: Record<string, unknown>[]): Row[] =>
  rows.map(row => Object.fromEntries(Object.entries(row).map(([key, value]) => [key, String(value)])))
