// A worker of the Swift library whose handler `script` runs the steps in its payload (see `Step`).
// Usage: scripted-worker [QUEUE...]
import Carillon

var worker = CarillonWorker()
worker.queues = Array(CommandLine.arguments.dropFirst())
worker.handle("script") { context -> Value in
  for step in try context.payload(as: Script.self).steps
  where step.attempt ?? context.attempt == context.attempt {
    if let result = try step.run(context) { return result }
  }
  return .null
}
try await worker.run()
