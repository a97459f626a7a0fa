package dev.evenkeel.platform.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.evenkeel.platform.memory.MemoryPool.Reservation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MemoryPoolTest {
  private static final int MB = 1 << 20;

  private final MemoryPool pool = new MemoryPool(3 * MB, 10 * MB);

  @Test
  void oneReservationMayOverflowAndSmallOnesAreFree() {
    Reservation shared = pool.open();
    Reservation large = pool.open();
    shared.add(2 * MB);
    large.add(10 * MB);

    assertThatThrownBy(() -> pool.open().add(2 * MB)).hasMessageContaining("Try again later");
    assertThatThrownBy(() -> large.add(MB)).hasMessageContaining("raise --memory");
    assertThat(new MemoryPool(0, 0).open().tryAdd(MemoryPool.FREE_BYTES)).isTrue();

    shared.close();
    large.close();
    assertThat(pool.reservedBytes()).isZero();
  }

  @Test
  void essentialWorkGetsTheOverflowFirstAndMayExceedIt() {
    Reservation holder = pool.open();
    Reservation cancelled = pool.open();
    Reservation ordinary = pool.open();
    Reservation essential = pool.openEssential();
    List<Reservation> turns = new ArrayList<>();
    holder.add(5 * MB);
    List.of(cancelled, ordinary, essential)
        .forEach(each -> each.awaitOverflow(() -> turns.add(each)));
    assertThat(cancelled.cancelWait()).isTrue();

    holder.close();
    assertThat(turns).containsExactly(essential);
    assertThat(essential.tryAdd(50 * MB)).isTrue();
    essential.close();
    assertThat(turns).containsExactly(essential, ordinary);
    assertThat(ordinary.cancelWait()).isFalse();
    ordinary.close();
    assertThat(pool.reservedBytes()).isZero();
  }
}
