@import dev.muster.manager.dashboard.form.Input
@import dev.muster.manager.dashboard.form.ScheduleWords
@param Input input
@param boolean locked
<%-- Only the cron expression is sent. A script keeps the other controls in step with it. --%>
<span>${input.label()}</span>
<fieldset class="picker" aria-label="${input.label()}" disabled="${locked}">
  <select data-pick="repeat" aria-label="Repeat">
    <option value="">No schedule</option>
    <option value="hour">Every hour</option>
    <option value="day">Every day</option>
    <option value="week">Every week</option>
    <option value="month">Every month</option>
    <option value="cron">Cron expression</option>
  </select>
  <label data-for="week" hidden>on
    <select data-pick="weekday" aria-label="On weekday">
      @for(int day = 1; day <= 7; day++)
        <option value="${day % 7}">${ScheduleWords.WEEKDAYS.get(day % 7)}</option>
      @endfor
    </select>
  </label>
  <label data-for="month" hidden>on day
    <select data-pick="day" aria-label="On day">
      @for(int day = 1; day <= 28; day++)
        <option>${day}</option>
      @endfor
    </select>
  </label>
  <label data-for="hour" hidden>at minute <input data-pick="minute" value="0" size="2" inputmode="numeric"></label>
  <label data-for="day week month" hidden>at <input data-pick="time" type="time" value="03:30" aria-label="At"></label>
  <input name="${input.name()}" value="${input.value()}" placeholder="minute hour day month weekday" data-for="cron"
         aria-label="Cron expression" disabled="${locked}" hidden>
</fieldset>
