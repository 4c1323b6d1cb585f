import MessageSchema
import Messages
import Testing

/// The comments of `proto/` are the API reference, so no service or method may lack one.
@Suite struct CommentTests {
  @Test func everyServiceAndMethodHasAComment() {
    let methods = Methods.all.filter { $0.service.hasPrefix("carillon.v1.") }
    let names: [String] = methods.flatMap { [String($0.service), "\($0.service).\($0.name)"] }
    let missing = names.filter { Comments.paragraphs(on: $0).isEmpty }
    #expect(!names.isEmpty && missing.isEmpty, "\(missing)")
  }

  @Test(arguments: ["", "a", "carillon.v1.Job.use", "carillon.v1.Job.users", "z"])
  func unknownNameHasNoComment(_ name: String) {
    #expect(Comments.paragraphs(on: name).isEmpty)
  }
}
