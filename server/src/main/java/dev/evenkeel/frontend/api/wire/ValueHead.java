package dev.evenkeel.frontend.api.wire;

import dev.evenkeel.data.codec.ItemReader;

/// The JSON prefix of an attribute value. For Booleans and null, this is the whole value.
enum ValueHead {
  S("{\"S\":\""),
  N("{\"N\":\""),
  B("{\"B\":\""),
  TRUE("{\"BOOL\":true}"),
  FALSE("{\"BOOL\":false}"),
  NULL("{\"NULL\":true}"),
  SS("{\"SS\":["),
  NS("{\"NS\":["),
  BS("{\"BS\":["),
  L("{\"L\":["),
  M("{\"M\":");

  private final String json;

  ValueHead(String json) {
    this.json = json;
  }

  /// Returns the prefix as ASCII JSON.
  String json() {
    return json;
  }

  /// Consumes the tag at the reader's position and returns its head.
  static ValueHead next(ItemReader in) {
    ValueHead head =
        switch (in.type()) {
          case S -> S;
          case N -> N;
          case B -> B;
          case BOOL -> in.bool() ? TRUE : FALSE;
          case NULL -> NULL;
          case SS -> SS;
          case NS -> NS;
          case BS -> BS;
          case L -> L;
          case M -> M;
        };
    if (head != TRUE && head != FALSE) {
      in.skipTag();
    }
    return head;
  }
}
