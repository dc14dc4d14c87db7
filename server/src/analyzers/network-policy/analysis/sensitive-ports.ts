import type { Workload } from '../../../cluster/workload.ts'

export interface SensitivePort {
  server: string
  port: number
}

/** Well-known TCP ports. Those that other programs also use, such as 9000 and 9200, are left out. */
const SERVERS: readonly [server: string, ports: number[]][] = [
  ['PostgreSQL', [5432]],
  ['MySQL', [3306]],
  ['SQL Server', [1433]],
  ['Oracle Database', [1521]],
  ['CockroachDB', [26257]],
  ['MongoDB', [27017]],
  ['Cassandra', [9042]],
  ['CouchDB', [5984]],
  ['Neo4j', [7687]],
  ['Redis', [6379, 26379]],
  ['Memcached', [11211]],
  ['etcd', [2379, 2380]],
  ['ZooKeeper', [2181]],
  ['RabbitMQ', [5672, 15672]],
  ['ActiveMQ', [61616]],
  ['NATS', [4222]],
  ['SSH', [22]],
  ['Telnet', [23]],
  ['Remote Desktop', [3389]],
  ['VNC', [5900]],
  ['the Docker daemon', [2375]],
]

const BY_PORT = new Map(SERVERS.flatMap(([server, ports]) => ports.map(port => [port, { server, port }])))

export const findSensitivePort = (port: number): SensitivePort | undefined => BY_PORT.get(port)

/** The sensitive ports that a workload's containers declare. */
export const listSensitivePorts = ({ ports }: Workload): SensitivePort[] =>
  ports.flatMap(({ port, protocol }) => (protocol === 'TCP' ? (findSensitivePort(port) ?? []) : []))
