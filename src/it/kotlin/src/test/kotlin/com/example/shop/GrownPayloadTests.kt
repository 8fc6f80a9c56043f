package com.example.shop

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue
import io.barrel.p2p.spring.boot.method.PayloadConverter
import io.barrel.p2p.test.P2pTest
import java.nio.ByteBuffer
import org.assertj.core.api.Assertions.assertThat
import org.assertj.core.api.Assertions.assertThatThrownBy
import org.junit.jupiter.api.Test
import org.springframework.beans.factory.annotation.Autowired
import org.springframework.boot.test.context.SpringBootTest

/** Data classes that read what another release wrote. */
@SpringBootTest
@P2pTest
class GrownPayloadTests(@Autowired private val reader: PayloadConverter) {

    @Test
    fun `what is missing is zero, null or the default`() {
        assertThat(read("""{"name":"tea","more":{"a":1}}""")).isEqualTo(Parcel("tea", 0))
    }

    @Test
    fun `an unknown value of an enum is its default value`() {
        assertThat(read("""{"name":"tea","way":"SHIP"}""")).isEqualTo(Parcel("tea", 0, null, Way.OTHER))
    }

    @Test
    fun `any other unknown value is refused with the reason`() {
        for (field in listOf(""""kind":"PALLET"""", """"kinds":["PALLET"]""", """"sure":"PALLET"""")) {
            assertThatThrownBy { read("""{"name":"tea",$field}""") }.hasMessageContaining("\"PALLET\"")
        }
    }

    private fun read(json: String) = reader.convert(ByteBuffer.wrap(json.toByteArray()), Parcel::class.java)

    enum class Kind { LETTER, BOX }

    enum class Way {
        ROAD,

        @JsonEnumDefaultValue
        OTHER,
    }

    data class Parcel(
        val name: String,
        val pieces: Int,
        val kind: Kind? = null,
        val way: Way = Way.ROAD,
        val kinds: List<Kind> = listOf(),
        val sure: Kind = Kind.BOX,
    )
}
