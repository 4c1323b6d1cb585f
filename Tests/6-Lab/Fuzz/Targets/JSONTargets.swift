import Definitions
import JSONSchema
import Messages
import Queries
import StateMachine
import Units

extension FuzzTarget {
  private static let document =
    #"{"a":[1,-2.5e+3,true,null,{"b":"x\n\u00e9\ud83d\ude00"}],"c/~":{},"d":"text"}"#

  static func json() -> FuzzTarget {
    FuzzTarget(
      seeds: utf8(document, "[[[ ]], 0.1E-2 ]", #""\\\"\/ /* é */""#),
      words: tokens(#"{ } [ ] , : " \ \u \ud800 \udc00 \u0000 true false null e - . // /* */ "a":"#)
    ) { input in
      let strict = JSONComments.strict(input)
      _ = try? TextFileDecoder.utf8(input)
      var cursor = JSONCursor(input)
      let found = cursor.enter([97]) ? cursor.skipValue() : nil
      let isValid = (try? JSON.validate(input)) != nil
      do throws(JSON.SyntaxError) {
        let tree = try JSON(parsing: input)
        require(isValid, "what is parsed is valid")
        require((try? JSON(parsing: tree.encoded)) == tree, "what is written is read back")
        require((try? JSON(parsing: strict)) == tree, "JSON has no comments to remove")
        if let found {
          require((try? JSON(parsing: Bytes(input[found]))) != nil, "a cursor finds a value")
        }
        return .accepted("\(input.count)")
      } catch {
        require(
          !isValid || error.what.contains("twice"),
          "what is valid is parsed, unless a key is repeated")
        require(error.offset <= input.count, "a mistake is within the text")
        return .refused(error.what)
      }
    }
  }

  /// An input is `[schema, value]`.
  static func schemas() -> FuzzTarget {
    let seeds = utf8(
      ##"""
      [{"type":"object","required":["a"],
      "properties":{"a":{"items":{"$ref":"#/$defs/n"},"uniqueItems":true}},
      "patternProperties":{"^c":{"maxProperties":2}},"additionalProperties":{"enum":["text",1.0]},
      "$defs":{"n":{"anyOf":[{"minimum":1},{"$ref":"#"}]}}},\##(document)]
      """##,
      #"[{"multipleOf":0.01,"exclusiveMaximum":1e3,"type":["integer","number"],"const":12.5},12.50]"#,
      #"[{"pattern":"^(?=a)(a|[^b-d\\s]{2,5})+?\\p{L}\\b\\u00e9*(?<!x)$","minLength":2},"aaxyz"]"#,
      #"[{"prefixItems":[{"if":{"const":1},"then":true}],"contains":{"oneOf":[{},false]}},[1,2]]"#)
    let words = tokens(
      #"""
      type enum const not allOf anyOf oneOf if then else $ref $defs $id $anchor $schema # #/$defs/n #/not
      items prefixItems contains minContains maxContains minItems maxItems uniqueItems properties required
      propertyNames dependentRequired dependentSchemas unevaluatedProperties unevaluatedItems pattern
      format minimum maximum multipleOf maxLength string integer array ( ) (?: (?! (?<n> [ ] [^ - | * + ?
      {9} {0,999} {2,} \d \W \1 \x4 \cA \u{10FFFF} \ud800 \P{Lu} ^ $ . % ~1
      """#)
    return FuzzTarget(seeds: seeds, words: words, isJSON: true) { input in
      guard let pair = try? JSON(parsing: input), let rules = pair[0], let value = pair[1] else {
        return .refused("no pair")
      }
      func matches(_ schema: Schema?, limit: Int) -> Bool? {
        var budget = WorkBudget(units: 100_000)
        return try? schema?.mismatches(of: value, maximum: limit, budget: &budget).isEmpty
      }
      do throws(SchemaError) {
        let schema = try Schema(rules)
        guard let verdict = matches(schema, limit: 10) else { return .refused("too much work") }
        require(matches(schema, limit: 1) != !verdict, "the first mismatch decides")
        // References and dialects mean something else below another root.
        if !input.contains(UInt8(ascii: "$")) {
          let opposite = try? Schema(.object([JSON.Member("not", rules)]))
          require(matches(opposite, limit: 1) != verdict, "'not' turns the verdict")
        }
        return .accepted("\(verdict) \(input.count)")
      } catch {
        return .refused(error.message)
      }
    }
  }

  /// An input is a filter, a line end, and an event's payload.
  static func filters() -> FuzzTarget {
    let seeds = [
      #"payload.a[1] <= -2.5e3 AND (name:"vm" OR NOT key = b)"#,
      #"payload["c/~"]:* AND -payload.d != null OR payload.a:1 AND payload.a[4]."b" > "\u00e9""#,
      #"time >= "2027-03-01T08:00:00.5+01:00" OR offset < 7 OR system = true OR headers.k:x"#,
    ]
    return FuzzTarget(
      seeds: seeds.map { Bytes("\($0)\n\(document)".utf8) },
      words: tokens(
        #"AND OR NOT - ( ) = != < >= : * " ' \ \ud800 [ ] { } , . [0] payload source a d null"#)
    ) { input in
      let text = Bytes(input.prefix { $0 != 10 }).text
      var event = EventRecord()
      (event.name, event.key, event.headers) = ("vm.created", "é", [Label("k", "xy")])
      event.payload = Bytes(input.drop { $0 != 10 })
      func matches(_ predicate: String) throws(Failure) -> Bool? {
        let matcher = try EventMatcher(parsing: EventFilter(predicate: predicate), field: "filter")
        var work = 0
        return matcher.hasPredicate ? matcher.matches(event, work: &work) : nil
      }
      do throws(Failure) {
        guard let verdict = try matches(text) else { return .refused("empty") }
        require((try? matches("NOT ( \(text) )")) != verdict, "NOT turns the verdict")
        require(
          (try? matches("( \(text) ) OR ( \(text) )")) != !verdict,
          "a repeated term changes nothing")
        return .accepted("\(verdict) \(input.count)")
      } catch {
        return .refused(error.message)
      }
    }
  }

  static func manifests() throws -> FuzzTarget {
    let examples = try ["vmware", "datacenter"].map {
      ManifestText.strict(try Fuzz.contents(of: "cluster/examples/\($0)/module.json"))
    }
    let small = utf8(
      #"{"name":"m","version":"1","capabilities":{"jobs":{"handlers":[{"name":"j","handler":"j.sh"}]}}}"#
    )
    let keys = ManifestPart.allCases.flatMap(\.keys)
    let choices = keys.flatMap { key -> [String] in
      if case .choice(let names) = key.value { names } else { [] }
    }
    return FuzzTarget(
      seeds: examples + small,
      words: keys.map(\.name) + choices
        + tokens(
          "10m 106751992d 1.5h 4GiB 99999999999TiB @daily P1M 9999-12-31T23:59:59Z /a ../ # ** //"),
      isJSON: true
    ) { input in
      let text = ManifestText.strict(input, name: "folder")
      // A node refuses NUL characters before it reads a manifest.
      let hasNUL = text.contains(Bytes(#"\u0000"#.utf8))
      // An upgrade replays entries of earlier versions.
      _ = ManifestCheck(text, at: StateMachine.oldestVersion + UInt32(input.count % 2))
      let check = ManifestCheck(text)
      if let refusal = check.refusals.first {
        return .refused(ManifestCheck.pointer(refusal).lowercased().replacing("/", with: " "))
      }
      let again = ManifestCheck(Bytes(try JSON(parsing: text).encoded.utf8))
      require(again.definitions.count == check.definitions.count, "the layout means nothing")
      require(
        hasNUL || (try? check.module.map { try Module(decoding: $0.encoded()) }) != nil,
        "a module can be read")
      return .accepted("\(input.count)")
    }
  }
}
