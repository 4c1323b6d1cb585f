import JSONSchema
import Messages
import Testing
import Units

@Suite struct ParameterTests {
  private func compiled(_ texts: [String]) throws -> ParameterSchema {
    let source = try JobParameters.schema([], setting: texts)
    return ParameterSchema(try #require(JobParameters(schema: source)), try Schema(parsing: source))
  }

  @Test(arguments: [
    ("a", ""), ("a=", ""), ("a=x=y:z", "x=y:z"), ("a=*.log", "*.log"), ("a=x|y", ""),
    ("a=x|*y", "y"), (#"a=x\|y"#, "x|y"), (#"a=\*x|**"#, "*"), (#"a=c:\\x"#, #"c:\x"#),
    ("a:integer=1|*2", "2"), ("a:boolean=false", "false"), (#"a:array=["x|y"]"#, #"["x|y"]"#),
  ])
  func shortFormRoundTripsAndGivesItsDefault(text: String, value: String) throws {
    let parameters = try compiled([text]).parameters
    #expect(parameters.all.map(\.text) == [text] && parameters.isWholeSchema)
    #expect(parameters.variables(for: parameters.defaults) == [Label("a", value)])
    #expect(try JobParameters.schema(parameters.source, setting: [], removing: ["a"]).isEmpty)
  }

  @Test(arguments: ["", "=x", "a:int", "a:integer=1.5", "a:boolean=yes", "a=*x|*y", "a=x|x"])
  func malformedShortFormIsRejected(text: String) {
    #expect(throws: JobParameter.TextError.self) { try JobParameter(text: text) }
  }

  @Test func dangerousNamesAndOversizedDefinitionsAreRejected() throws {
    let names = "PATH IFS ENV BASH_ENV LD_PRELOAD CARILLON_X PYTHONPATH Http_Proxy 1a a-b é"
    var cases = names.split(separator: " ").map { [String($0)] }
    cases.append((0...64).map { "p\($0)" })
    cases += [["a=" + String(repeating: "x", count: 4_096)], ["a=\0"]]
    for texts in cases {
      let schema = try compiled(texts)
      #expect(throws: SchemaError.self, "\(texts[0])") { try schema.checkDefinition() }
    }
    try compiled(["path", "env", "user", "SERVICE", "GIT_BRANCH"]).checkDefinition()
  }

  @Test func editKeepsThePatternAndTheDefaultMustMatchIt() throws {
    let old = #"{"properties":{"a":{"x-variable":true,"pattern":"^x"}}}"#
    let source = try JobParameters.schema(Bytes(old.utf8), setting: ["a=y"])
    let parameters = try #require(JobParameters(schema: source))
    let schema = ParameterSchema(parameters, try Schema(parsing: source))
    #expect(throws: SchemaError.self) { try schema.checkDefinition() }
  }

  @Test(arguments: [
    #"{"x-variable":true}"#, #"{"$defs":{"a":{"x-variable":true}}}"#,
    #"{"properties":{"a":{"x-variable":"A"}}}"#,
    #"{"properties":{"a":{"properties":{"b":{"x-variable":true}}}}}"#,
  ])
  func markWithoutEffectIsFound(text: String) throws {
    #expect(try Schema(parsing: Bytes(text.utf8)).misplacedMark != nil)
  }

  @Test(arguments: [
    ("", "x 1 "), (#"{"n":30.0,"t":"$(id)","other":1}"#, "x 30 $(id)"), (#"{"K":"z"}"#, "/K"),
    (#"{"\u212a":"z"}"#, "x 1 "), (#"{"n":1e3}"#, "/n"), (#"{"t":"\u0000"}"#, "/t"),
    (#"{"event":"e","id":"1","offset":1,"time":"","source":"","payload":{"K":"y"}}"#, "y 1 "),
    (#"{"event":"e","id":"1","offset":1,"time":"","source":"","payload":{"K":"z"}}"#, "/K"),
    (#"{"event":"e","id":"1","offset":1,"time":"","source":"","payload":null}"#, "x 1 "),
    (#"{"event":"e","id":"1","offset":1,"payload":{"K":"y"},"source":"","time":""}"#, "y 1 "),
  ])
  func onlyValidatedValuesBecomeVariables(payload: String, expected: String) throws {
    let schema = try compiled(["K=*x|y", "n:integer=1", "t="])
    let values = try #require(schema.parameters.values(in: Bytes(payload.utf8)))
    var budget = WorkBudget(units: 100_000)
    let found = try schema.mismatches(of: values, isShared: true, budget: &budget)
    let texts = schema.parameters.variables(for: values).map(\.value).joined(separator: " ")
    #expect((found.first?.pointer ?? texts) == expected)
  }
}
