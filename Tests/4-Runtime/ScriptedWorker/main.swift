import Carillon

var worker = CarillonWorker()
worker.handle("script") { $0.attempt }
try await worker.run()
