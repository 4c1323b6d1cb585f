import Carillon

struct Ticket: Codable { var number: Int }

var worker = CarillonWorker()  // your saved login, or CarillonWorker("127.0.0.1:7601")
worker.handle("open-ticket") { context in
  context.log("opening")
  return Ticket(number: try context.payload(as: Int.self))
}
let working = Task { try await worker.run(concurrency: 8) }

let client = try await CarillonClient()
try await client.ensure(Job(name: "open-ticket", handler: "open-ticket"))
let id = try await client.enqueue("open-ticket", 7)
print(try await client.wait(for: id).result(as: Ticket.self))

working.cancel()  // drains, as SIGTERM does
try await working.value
