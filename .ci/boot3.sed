# Turns the source of a test for Spring Boot 4 into one for 3.5, where these types have other packages.
s/boot\.health\.contributor\./boot.actuate.health./
s/boot\.health\.actuate\.endpoint\./boot.actuate.health./
s/boot\.cache\.metrics\./boot.actuate.metrics.cache./
s/boot\.jackson\.autoconfigure\./boot.autoconfigure.jackson./
s/boot\.tomcat\./boot.web.embedded.tomcat./
s/boot\.web\.server\.context\./boot.web.context./
s/boot\.web\.server\.(reactive|servlet)\.context\./boot.web.\1.context./
s/\.on(Method|Constructor)Invocation\(/.on\1(/
# Spring 6 has no resetCaches, so its applications clear each cache by its name.
s/it\.context\.getBean\(CacheManager\.class\)\.resetCaches\(\)/Stream.of("countries", "users").forEach(name -> it.cache(name).clear())/
# Deletes each test method that follows a comment starting with "// Only Spring 7".
/^  \/\/ Only Spring 7 /,/^  }$/d
# The tests of the codec use the Jackson of their Spring Boot.
/^package io\.memberlist\.spring\.internal\.codec;/,$ {
  s/tools\.jackson/com.fasterxml.jackson/
  s/ValueSerializerModifier/BeanSerializerModifier/g
  s/Value(Serializer|Deserializer)/Json\1/g
  s/SerializationContext/SerializerProvider/g
  s/BeanDescription\.Supplier/BeanDescription/g
  s/writeName/writeFieldName/
  s/serializeAsProperty/serializeAsField/
  s/\.defaultSerializationView\((.*)\)\.build\(\)/.build().setConfig(new JsonMapper().getSerializationConfig().withView(\1))/
  s/ser\.std\.Simple/ser.impl.Simple/
  s/core\.json\.JsonFactory/core.JsonFactory/
}
