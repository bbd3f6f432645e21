<!-- Tests say what fails; the rest is noise. -->
<configuration>
  <root level="ERROR"/>
</configuration>
