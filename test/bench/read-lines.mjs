/** The baseline for replaying a log: streams a file on one core, and only calls JSON.parse for each line. */
import { createReadStream } from 'node:fs'
import { createInterface } from 'node:readline'

for await (const line of createInterface({ input: createReadStream(process.argv[2]) })) JSON.parse(line)
